package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.swarm.world.SimWorld;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/**
 * The counts of one timed pass.
 *
 * @param cpuSeconds the processor time of the one thread that played it, and the time its collector
 *     took; without the compiler's, which works beside it
 * @param virtualSeconds how much time passed in the worlds
 * @param events how many entries of their queues were done
 * @param deliveries how many flushes of messages arrived
 * @param worlds how many worlds were made and played to their end
 */
record BenchmarkPass(
    double cpuSeconds, double virtualSeconds, long events, long deliveries, int worlds) {
  static final BenchmarkPass NOTHING = new BenchmarkPass(0, 0, 0, 0, 0);

  /** Counts the processor time of this thread and of the collector, for which it waits. */
  record Meter(long startNanos) {
    static Meter start() {
      return new Meter(nowNanos());
    }

    BenchmarkPass stop(BenchmarkPass done) {
      return new BenchmarkPass(
          (nowNanos() - startNanos) / 1e9,
          done.virtualSeconds,
          done.events,
          done.deliveries,
          done.worlds);
    }

    private static long nowNanos() {
      long collectedMillis = 0;
      for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
        collectedMillis += collector.getCollectionTime();
      }
      return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime()
          + TimeUnit.MILLISECONDS.toNanos(collectedMillis);
    }
  }

  /** Adds the counts of one more world. */
  BenchmarkPass plus(SimWorld world) {
    return new BenchmarkPass(
        cpuSeconds,
        virtualSeconds + world.nowNanos() / 1e9,
        events + world.queue().executed(),
        deliveries + world.delivered(),
        worlds + 1);
  }

  /** Adds the counts of another pass. */
  BenchmarkPass plus(BenchmarkPass next) {
    return new BenchmarkPass(
        cpuSeconds + next.cpuSeconds,
        virtualSeconds + next.virtualSeconds,
        events + next.events,
        deliveries + next.deliveries,
        worlds + next.worlds);
  }

  BenchmarkPass minus(BenchmarkPass before) {
    return new BenchmarkPass(
        cpuSeconds,
        virtualSeconds - before.virtualSeconds,
        events - before.events,
        deliveries - before.deliveries,
        worlds - before.worlds);
  }

  double perSecond(double amount) {
    return amount / cpuSeconds;
  }
}
