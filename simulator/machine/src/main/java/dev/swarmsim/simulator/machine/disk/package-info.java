/**
 * Simulated disks that lose unsynced data in a crash.
 *
 * <p>Start at {@link SimDisk}. {@link SimFile} and {@link DirectoryEntries} track which contents
 * and directory entries are durable; the bytes are in {@link SparseBytes}. {@link DiskFaultState}
 * holds injected faults, and {@link OpenFile} applies them.
 *
 * <p>Everything is in memory, and there is no clock: the disk draws a {@link Latency}, and its host
 * waits for it in virtual time.
 */
package dev.swarmsim.simulator.machine.disk;
