package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.evaluator.ConditionWatch;
import dev.swarmsim.simulator.scenario.Trigger;
import dev.swarmsim.simulator.scenario.expression.Sample;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Runs a step each time that its {@code when} becomes true, up to the trigger's limit. */
final class TriggerWatch {
  /** The times that people write for steps are multiples of this. */
  private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final SimCluster cluster;
  private final Trigger trigger;
  private final LongConsumer step;
  private long startNanos;
  private boolean held;
  private int fired;

  /**
   * @param step schedules the step after a delay
   */
  TriggerWatch(SimCluster cluster, Trigger trigger, LongConsumer step) {
    this.cluster = cluster;
    this.trigger = trigger;
    this.step = step;
  }

  /** Returns whether the step has run or is scheduled. */
  boolean hasFired() {
    return fired > 0;
  }

  void start() {
    startNanos = cluster.infrastructure().nowNanos();
    ConditionWatch.start(cluster, trigger.that(), this::saw);
  }

  private boolean saw(Sample sample) {
    if (sample.is(true) && !held) {
      fired++;
      // A lock file gives the step a fixed time, at which it would precede the event that has
      // triggered it. So it gets the next nanosecond, unless it follows a step or the clock.
      EventQueue queue = cluster.infrastructure().queue();
      boolean round = (queue.nowNanos() - startNanos) % ROUND_NANOS == 0;
      step.accept(trigger.afterNanos() + (round ? 0 : 1));
    }
    held = sample.is(true);
    return fired < trigger.times();
  }
}
