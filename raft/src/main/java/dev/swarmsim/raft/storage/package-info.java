/**
 * Write-ahead log and snapshot files.
 *
 * <p>Start at {@link dev.swarmsim.raft.storage.WriteAheadLog}: it stores {@link
 * dev.swarmsim.raft.Effect.Persist} effects and recovers a {@link dev.swarmsim.raft.DurableState}
 * after a crash. All I/O goes through {@link dev.swarmsim.raft.storage.Disk}, implemented for real
 * files by {@link dev.swarmsim.raft.storage.FileDisk}. Calls are synchronous; the package has no
 * thread or clock.
 *
 * <p>A log consists of segments ({@code log-SEQUENCE.wal}) and at most one current snapshot ({@code
 * snapshot-INDEX-TERM.snap}). See {@link dev.swarmsim.raft.storage.SegmentFormat}, {@link
 * dev.swarmsim.raft.storage.BlockFormat} and docs/internals/raft-storage.md for the formats. {@link
 * dev.swarmsim.raft.storage.SnapshotStore} streams snapshots to and from their files. {@link
 * dev.swarmsim.raft.storage.StoredEntries} reads entries that are no longer in memory. {@link
 * dev.swarmsim.raft.storage.SpareSegments} keeps old files for new segments.
 */
package dev.swarmsim.raft.storage;
