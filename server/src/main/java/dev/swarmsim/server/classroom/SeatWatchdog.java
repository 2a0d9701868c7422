package dev.swarmsim.server.classroom;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Slows down or stops swarms that cost too much, whatever the cause: all seats share the processors
 * and one heap. Confined to one thread.
 */
final class SeatWatchdog {
  /** Share of a core that a seat may use indefinitely. */
  private static final double CORE_SHARE = 0.2;

  /** Processor seconds beyond that share after which a seat returns to real time. */
  private static final double SLOW_DOWN_SECONDS = 5;

  /** Processor seconds beyond that share after which it is stopped. */
  private static final double STOP_SECONDS = 20;

  /** Time for the threads of a stopped swarm to end and release its memory. */
  private static final long RELEASE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final ResourceProbe probe;
  private final LongSupplier clock;
  private final Map<SeatSwarm, SwarmUsage> usages = new HashMap<>();

  /** Threads of stopped swarms that have not ended yet. */
  private final Set<Thread> ending = new HashSet<>();

  private long nextHeapCheckNanos;

  private final class SwarmUsage {
    private final TokenBucket fast = new TokenBucket(SLOW_DOWN_SECONDS, CORE_SHARE, clock);
    private final TokenBucket running = new TokenBucket(STOP_SECONDS, CORE_SHARE, clock);
    private final Map<Thread, Long> cpuNanos = new HashMap<>();

    /** Returns the processor seconds since the last call. */
    double measure(Set<Thread> threads) {
      cpuNanos.keySet().retainAll(threads);
      long used = 0;
      for (Thread thread : threads) {
        long now = probe.cpuNanos(thread);
        used += Math.max(0, now - cpuNanos.getOrDefault(thread, 0L));
        cpuNanos.put(thread, now);
      }
      return used / 1e9;
    }
  }

  SeatWatchdog(ResourceProbe probe, LongSupplier clock) {
    this.probe = probe;
    this.clock = clock;
    this.nextHeapCheckNanos = clock.getAsLong();
  }

  /** Checks all seats. Call it several times a second. */
  void check(List<Seat> seats) {
    List<SeatSwarm> swarms =
        seats.stream().map(Seat::swarm).filter(swarm -> swarm.stopReason().isEmpty()).toList();
    usages.forEach((swarm, usage) -> {
      if (!swarms.contains(swarm)) {
        ending.addAll(usage.cpuNanos.keySet());
      }
    });
    ending.removeIf(thread -> !thread.isAlive());
    usages.keySet().retainAll(Set.copyOf(swarms));
    for (SeatSwarm swarm : swarms) {
      SwarmUsage usage = usages.computeIfAbsent(swarm, _ -> new SwarmUsage());
      double seconds = usage.measure(swarm.threads());
      if (!usage.running.take(seconds)) {
        swarm.stop("it used too much processor time");
      } else if (!usage.fast.take(seconds)) {
        swarm.slowDown();
      }
      swarm.stopIfFailed();
    }
    // The memory of a stopped swarm is not released before its threads end.
    if (ending.isEmpty() && clock.getAsLong() - nextHeapCheckNanos >= 0 && probe.isHeapShort()) {
      nextHeapCheckNanos = clock.getAsLong() + RELEASE_NANOS;
      // The JVM does not know which thread retains an object, only which one allocated it.
      swarms.stream()
          .max(
              Comparator.comparingLong(
                  swarm -> swarm.threads().stream().mapToLong(probe::allocatedBytes).sum()))
          .ifPresent(
              swarm -> swarm.stop("the class ran out of memory, and this seat had used the most"));
    }
  }
}
