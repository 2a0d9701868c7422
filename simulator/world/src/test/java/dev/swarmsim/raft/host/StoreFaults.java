package dev.swarmsim.raft.host;

import dev.swarmsim.simulator.disk.CrashMode;
import dev.swarmsim.simulator.net.Delay;
import java.util.random.RandomGenerator;

/** Breaks machines, links, disks and clocks of a {@link SimulatedStore}, and mends them again. */
final class StoreFaults {
  private static final long MILLI = 1_000_000L;
  private static final long LONGEST_GAP_NANOS = 1_500 * MILLI;
  private static final long LONGEST_FAULT_NANOS = 2_500 * MILLI;

  /** Clocks go wrong by less than the members allow for. */
  private static final int DRIFT_MILLIONTHS = 40_000;

  private final SimulatedStore store;
  private final long untilNanos;
  private final RandomGenerator random;
  private int faults;

  StoreFaults(SimulatedStore store, long untilNanos) {
    this.store = store;
    this.untilNanos = untilNanos;
    this.random = store.streams().stream("faults");
  }

  int faults() {
    return faults;
  }

  void start() {
    later(random.nextLong(LONGEST_GAP_NANOS), this::next);
  }

  private void later(long nanos, Runnable what) {
    var unused = store.queue().after(nanos, what);
  }

  private void next() {
    if (store.queue().nowNanos() >= untilNanos) {
      return;
    }
    int victim = random.nextInt(store.size());
    faults++;
    switch (random.nextInt(8)) {
      case 0, 1 -> down(victim, true);
      case 2 -> down(victim, false);
      case 3 -> pause(victim);
      case 4, 5 -> split(random.nextBoolean());
      case 6 -> slow(victim);
      default -> failDisk(victim);
    }
    later(random.nextLong(LONGEST_GAP_NANOS), this::next);
  }

  private long length() {
    return 50 * MILLI + random.nextLong(LONGEST_FAULT_NANOS);
  }

  private void down(int victim, boolean power) {
    if (!store.up(victim)) {
      return;
    }
    if (power) {
      store.crash(victim, random.nextBoolean() ? CrashMode.TEAR : CrashMode.LOSE_UNSYNCED);
    } else {
      store.kill(victim);
    }
    later(
        length(),
        () -> {
          if (!store.up(victim)) {
            store.start(victim);
          }
        });
  }

  private void pause(int victim) {
    if (store.up(victim)) {
      store.pause(victim);
      later(length(), () -> store.resume(victim));
    }
  }

  /** Cuts the group in two, perhaps in one direction only. */
  private void split(boolean oneWay) {
    int side = 1 + random.nextInt((1 << store.size()) - 2);
    for (int from = 0; from < store.size(); from++) {
      for (int to = 0; to < store.size(); to++) {
        boolean partitioned = (side >> from & 1) == 1 && (side >> to & 1) == 0;
        if (partitioned) {
          cut(store.host(from), store.host(to));
          if (!oneWay) {
            cut(store.host(to), store.host(from));
          }
        }
      }
    }
  }

  private void cut(String from, String to) {
    store.network().block(from, to);
    later(length(), () -> store.network().unblock(from, to));
  }

  private void slow(int victim) {
    var late = new Delay(5 * MILLI, 60 * MILLI);
    for (int other = 0; other < store.size(); other++) {
      if (other != victim) {
        String from = store.host(victim);
        String to = store.host(other);
        store.network().delay(from, to, late);
        later(length(), () -> store.network().delay(from, to, Delay.DEFAULT));
      }
    }
  }

  /** A sync that fails, or a clock that goes wrong for good. */
  private void failDisk(int victim) {
    if (random.nextBoolean() && store.up(victim)) {
      store.failDisk(victim);
    } else {
      store.drift(victim, random.nextInt(-DRIFT_MILLIONTHS, DRIFT_MILLIONTHS));
    }
  }
}
