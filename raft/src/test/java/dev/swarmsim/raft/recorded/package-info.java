/**
 * Compatibility of stored files: opens logs and snapshots that earlier commits wrote, and damages
 * them byte by byte. The files are in {@code src/test/resources/recorded}; {@link
 * dev.swarmsim.raft.recorded.FileRecorder} and {@code SessionRecorder} write them.
 */
package dev.swarmsim.raft.recorded;
