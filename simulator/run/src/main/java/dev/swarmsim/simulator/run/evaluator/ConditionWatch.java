package dev.swarmsim.simulator.run.evaluator;

import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.run.cluster.KeptFacts;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Sample;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reports the value of a condition, and then each instant at which it or one of its facts changes.
 */
public final class ConditionWatch {
  private final Supplier<Sample> samples;
  private final Predicate<Sample> listener;
  private Sample latest;
  private boolean stopped;

  private ConditionWatch(Supplier<Sample> samples, Predicate<Sample> listener) {
    this.samples = samples;
    this.listener = listener;
  }

  /**
   * Starts to watch.
   *
   * @param listener returns whether the watch continues; it must not change the cluster
   */
  public static ConditionWatch start(
      SimCluster cluster, Condition that, Predicate<Sample> listener) {
    var watch = new ConditionWatch(cluster.facts().watch(that), listener);
    EventQueue queue = cluster.infrastructure().queue();
    // Schedule an empty event wherever time alone changes the condition, so that a skip does not
    // jump over that time.
    that.turningNanos().tailSet(queue.nowNanos() + 1).forEach(time -> queue.at(time, () -> {}));
    if (cluster.facts() instanceof KeptFacts) {
      queue.instants().observe(watch::refresh);
    } else {
      queue.instants().poll(watch::refresh);
    }
    return watch;
  }

  /** Runs an action at the first instant at which a condition is true. */
  public static void once(SimCluster cluster, Condition that, Runnable action) {
    start(
        cluster,
        that,
        sample -> {
          if (sample.is(true)) {
            action.run();
          }
          return !sample.is(true);
        });
  }

  /**
   * Reports a change without waiting for the end of the instant; returns whether the watch
   * continues.
   */
  @SuppressWarnings(
      "ReferenceEquality") // A kept sample is the same object, which is the usual case.
  boolean refresh() {
    Sample before = latest;
    latest = stopped ? latest : samples.get();
    if (latest != before && !latest.equals(before) && !listener.test(latest)) {
      stop();
    }
    return !stopped;
  }

  void stop() {
    stopped = true;
  }
}
