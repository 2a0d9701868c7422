package dev.swarmsim.simulator.cluster.steps;

import dev.swarmsim.simulator.scenario.Trigger;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.time.EventQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Polls a step's {@code when:} condition every 10 ms of virtual time. Runs the step each time the
 * condition becomes true, up to the trigger's limit.
 */
final class TriggerWatch {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final EventQueue queue;
  private final BooleanSupplier condition;
  private final Trigger trigger;
  private final Runnable step;

  /** Any other condition changes only with an event, so its polls do not limit a skip. */
  private final boolean mayReadTime;

  private boolean held;
  private int fired;

  TriggerWatch(EventQueue queue, Facts facts, Trigger trigger, Runnable step) {
    this.queue = queue;
    this.condition = facts.watch(trigger.that());
    this.trigger = trigger;
    this.step = step;
    this.mayReadTime = trigger.that().text().contains("time");
  }

  /** Returns whether the step has run or is scheduled. */
  boolean hasFired() {
    return fired > 0;
  }

  /** Evaluates the condition, and keeps polling until the trigger's limit is reached. */
  void poll() {
    boolean holds = condition.getAsBoolean();
    if (holds && !held) {
      fired++;
      queue.after(trigger.afterNanos(), step);
    }
    held = holds;
    if (fired < trigger.times()) {
      EventQueue.Scheduled next = queue.after(POLL_NANOS, this::poll);
      if (!mayReadTime) {
        next.routine();
      }
    }
  }
}
