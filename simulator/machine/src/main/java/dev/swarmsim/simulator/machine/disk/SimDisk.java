package dev.swarmsim.simulator.machine.disk;

import dev.swarmsim.raft.storage.Disk;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.storage.DiskFile;
import dev.swarmsim.simulator.base.time.MeanDuration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/**
 * In-memory disk that loses unsynced data in a crash.
 *
 * <p>It gives the weakest guarantees that POSIX allows. Bytes are durable once their file is
 * synced. Creations, renames and deletions are durable only once their directory is synced. Until
 * then, reads see the latest writes, and a crash loses all or a random part of them ({@link
 * CrashMode}). A rename is atomic. A new directory is durable immediately, as {@link Disk}
 * requires. Durable data only changes through injected corruption.
 *
 * <p>The disk has no clock: calls are complete when they return. To simulate latency, the host
 * calls {@link #syncNanos()} and delays the sync by that time.
 *
 * <p>After {@link #crash} or {@link #wipe}, calls on previously opened files fail. {@link #close}
 * does nothing, because the disk outlives its process.
 */
public final class SimDisk implements Disk {
  private final DirectoryEntries names = new DirectoryEntries();
  private final SortedSet<String> directories = new TreeSet<>();
  private final ToLongFunction<RandomGenerator> latency;
  private final RandomGenerator latencyRandom;
  private long lastSyncNanos;

  /** The mean latency without faults; -1 until it is needed. */
  private long usualSyncNanos = -1;

  private final DiskFaultState faults = new DiskFaultState();
  private final DiskPower power = new DiskPower();
  private long syncs;
  private boolean damaged;

  /**
   * Creates an empty disk.
   *
   * @param latency distribution of the sync latency
   * @param latencyRandom random stream used only for latencies
   */
  public SimDisk(Latency latency, RandomGenerator latencyRandom) {
    this(latency::draw, latencyRandom);
  }

  /**
   * Creates an empty disk with a custom latency distribution.
   *
   * @param latency draws a sync latency in virtual nanoseconds
   * @param latencyRandom random stream used only for latencies
   */
  public SimDisk(ToLongFunction<RandomGenerator> latency, RandomGenerator latencyRandom) {
    this.latency = latency;
    this.latencyRandom = latencyRandom;
  }

  /** Draws the latency of the next sync, in virtual nanoseconds. */
  public long syncNanos() {
    lastSyncNanos = (long) (faults.latencyOr(latency).applyAsLong(latencyRandom) * faults.factor());
    return lastSyncNanos;
  }

  /** Returns the mean latency of a sync under the present faults. It draws nothing. */
  public long meanSyncNanos() {
    if (usualSyncNanos < 0) {
      usualSyncNanos = MeanDuration.of(latency);
    }
    return (long) (faults.meanLatencyOr(usualSyncNanos) * faults.slowdown());
  }

  /** Returns the latency that was drawn last. */
  public long lastSyncNanos() {
    return lastSyncNanos;
  }

  /** Multiplies the latency from now on; 1 is normal. */
  public void slow(double factor) {
    faults.machineSlowness(factor);
  }

  /** Returns the disk's fault state. */
  public DiskFaultState faults() {
    return faults;
  }

  DiskPower power() {
    return power;
  }

  /** Marks the disk as corrupted by a misdirected write. */
  void damage() {
    damaged = true;
  }

  void synced() {
    syncs++;
  }

  /** Loses everything that was not synced. */
  public CrashReport crash(RandomGenerator random) {
    return crash(CrashMode.LOSE_UNSYNCED, random);
  }

  /** Simulates a power loss and reboot. The mode decides which unsynced changes are lost. */
  public CrashReport crash(CrashMode mode, RandomGenerator random) {
    power.reboot();
    faults.crashed();
    // Files that lose their directory entry count too, so list them before the entries roll back.
    var before = List.copyOf(names.files());
    SimFile.Loss loss = SimFile.Loss.NONE;
    for (SimFile file : before) {
      loss =
          loss.plus(
              switch (mode) {
                case LOSE_UNSYNCED -> file.loseUnsynced();
                case TEAR -> file.tear(random);
                case KEEP -> file.keepUnsynced();
              });
    }
    long lostNames =
        switch (mode) {
          case LOSE_UNSYNCED -> names.loseUnsynced();
          case TEAR -> names.tear(random);
          case KEEP -> names.keepUnsynced();
        };
    // A file whose deletion was rolled back is not in that list.
    names.files().stream().filter(file -> !before.contains(file)).forEach(SimFile::loseUnsynced);
    return new CrashReport(loss.writes(), loss.bytes(), lostNames);
  }

  /** Removes all files and faults, as when the machine is replaced. */
  public void wipe() {
    power.reboot();
    damaged = false;
    names.clear();
    directories.clear();
    faults.crashed();
    faults.clear();
  }

  /** Limits the total size of all files. */
  public void capacity(long bytes) {
    faults.capacity(bytes);
  }

  /** Makes the next write fail without writing anything. */
  public void failNextWrite() {
    faults.failWrites(1);
  }

  /**
   * Makes the next file sync fail. As on Linux, its data never becomes durable, even if a later
   * sync succeeds.
   */
  public void failNextSync() {
    faults.failSyncs(1);
  }

  /** Allows this many more mutating operations. Later ones fail until {@link #crash}. */
  public void powerOffAfter(long changingOperations) {
    power.offAfter(changingOperations);
  }

  /** Simulates bit rot: flips one bit in both the durable and the cached content. */
  public void flipBit(String path, long offset, int bit) {
    SimFile file = file("flip a bit of", path);
    if (offset < 0 || offset >= file.length() || bit < 0 || bit > 7) {
      throw new IllegalArgumentException(
          "%s has %d bytes; there is no bit %d of byte %d"
              .formatted(path, file.length(), bit, offset));
    }
    file.flipBit((int) offset, bit);
    damaged = true;
  }

  /** Returns whether a bit flip or misdirected write has corrupted the disk. */
  public boolean damaged() {
    return damaged;
  }

  /** Returns the number of mutating operations attempted. */
  public long operations() {
    return power.operations();
  }

  /** Returns the number of successful file syncs. */
  public long syncs() {
    return syncs;
  }

  /** Returns all file paths, sorted. */
  public List<String> paths() {
    return names.paths();
  }

  /** Returns the total size of all files. */
  public long usedBytes() {
    return names.files().stream().mapToLong(SimFile::length).sum();
  }

  /** Returns how many bytes a crash would lose now. */
  public long unsyncedBytes() {
    return names.files().stream().mapToLong(file -> file.unsynced().bytes()).sum();
  }

  /** Returns how many bytes of one file a crash would lose now. */
  public long unsyncedBytes(String path) {
    return file("inspect", path).unsynced().bytes();
  }

  /** Returns a file's length for inspection, unaffected by disk faults. */
  public long bytes(String path) {
    return file("inspect", path).length();
  }

  @Override
  public void createDirectory(String directory) {
    if (!directories.contains(directory)) {
      power.beginOperation("create directory", directory);
      directories.add(directory);
    }
  }

  @Override
  public List<String> list(String directory) {
    return names.list(directory);
  }

  @Override
  public byte[] read(String path) {
    return file("read", path).content();
  }

  @Override
  public long length(String path) {
    return file("length of", path).length();
  }

  @Override
  public DiskFile open(String path) {
    String directory = DirectoryEntries.directoryOf(path);
    if (!directory.isEmpty() && !directories.contains(directory)) {
      throw new DiskException("open", path, "there is no directory " + directory);
    }
    SimFile file = names.get(path);
    if (file == null) {
      power.beginOperation("create", path);
      file = names.create(path);
    }
    return new OpenFile(this, path, file);
  }

  @Override
  public void rename(String from, String to) {
    file("rename", from);
    power.beginOperation("rename", from);
    names.rename(from, to);
  }

  @Override
  public void delete(String path) {
    file("delete", path);
    power.beginOperation("delete", path);
    names.delete(path);
  }

  @Override
  public void syncDirectory(String directory) {
    power.beginOperation("sync directory", directory);
    names.sync(directory);
  }

  @Override
  public void close() {
    // The disk outlives its process.
  }

  private SimFile file(String operation, String path) {
    SimFile file = names.get(path);
    if (file == null) {
      throw new DiskException(operation, path, "there is no such file");
    }
    return file;
  }
}
