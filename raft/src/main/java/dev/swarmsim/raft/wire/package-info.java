/**
 * Raft's messages and log records, generated from the files in {@code src/main/proto}. Internal:
 * not a supported API.
 */
package dev.swarmsim.raft.wire;
