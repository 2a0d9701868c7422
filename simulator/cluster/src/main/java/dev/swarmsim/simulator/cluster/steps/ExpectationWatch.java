package dev.swarmsim.simulator.cluster.steps;

import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.text.Durations;
import dev.swarmsim.simulator.time.EventQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Evaluates a scenario's expectations. {@code always} and {@code never} are evaluated after every
 * instant that has events; {@code eventually} is polled every 100 ms of virtual time.
 */
public final class ExpectationWatch {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final EventQueue queue;
  private final Facts facts;
  private final Ledger ledger;
  private final long endNanos;
  private final List<Span> open = new ArrayList<>();
  private final List<Runnable> due = new ArrayList<>();
  private boolean waitsForSteps;

  /** An active {@code always} or {@code never} condition. */
  private record Span(int number, Condition that, BooleanSupplier holds, boolean required) {}

  public ExpectationWatch(EventQueue queue, Facts facts, Ledger ledger, long endNanos) {
    this.queue = queue;
    this.facts = facts;
    this.ledger = ledger;
    this.endNanos = endNanos;
  }

  /** Leaves all tests to {@link #evaluate}, for steps that are the last events of their time. */
  public void waitForSteps() {
    waitsForSteps = true;
  }

  public void watch(Expectations expectations) {
    expectations.always().forEach(span -> watch(span, true, "always"));
    expectations.never().forEach(span -> watch(span, false, "never"));
    expectations.at().forEach(this::watch);
    expectations.eventually().forEach(this::watch);
  }

  /** Polls the {@code sometimes} conditions, which at least one run of a campaign must reach. */
  public void watch(List<Expectations.Sometimes> sometimes, Consumer<String> reached) {
    for (Expectations.Sometimes some : sometimes) {
      some.that().ifPresent(that -> lastAt(0, () -> await(that, reached)));
    }
  }

  private void await(Condition that, Consumer<String> reached) {
    if (that.holds(facts)) {
      reached.accept(that.text());
    } else {
      lastAt(queue.nowNanos() + POLL_NANOS, () -> await(that, reached));
    }
  }

  private void watch(Expectations.Moment expected) {
    int number =
        ledger.enter(
            "at %s: %s".formatted(Durations.withDays(expected.timeNanos()), expected.that().text()),
            expected.line(),
            expected.that());
    lastAt(expected.timeNanos(), () -> decide(number, expected.that(), true));
  }

  private void watch(Expectations.During span, boolean required, String word) {
    int number = ledger.enter(word + ": " + span.that().text(), span.line(), span.that());
    var watched = new Span(number, span.that(), facts.watch(span.that()), required);
    lastAt(span.fromNanos(), () -> open.add(watched));
    lastAt(
        Math.min(span.toNanos(), endNanos),
        () -> {
          decide(number, span.that(), required);
          open.remove(watched);
        });
  }

  /** Evaluates the active conditions. Call it after the last event of an instant. */
  public void evaluate() {
    while (!due.isEmpty()) {
      due.removeFirst().run();
    }
    for (Span span : open) {
      if (ledger.open(span.number()) && span.holds().getAsBoolean() != span.required()) {
        decide(span.number(), span.that(), span.required());
      }
    }
  }

  private void watch(Expectations.Eventually expected) {
    int number =
        ledger.enter(
            "within %s of %s: %s"
                .formatted(
                    Durations.withDays(expected.withinNanos()),
                    Durations.withDays(expected.afterNanos()),
                    expected.that().text()),
            expected.line(),
            expected.that());
    lastAt(expected.afterNanos(), () -> await(number, expected));
  }

  private void await(int number, Expectations.Eventually expected) {
    long last = expected.afterNanos() + expected.withinNanos();
    if (expected.that().holds(facts)) {
      String took = Durations.withDays(queue.nowNanos() - expected.afterNanos());
      ledger.decide(number, Outcome.HELD, queue.nowNanos(), "after " + took);
    } else if (queue.nowNanos() >= last) {
      decide(number, expected.that(), true);
    } else {
      lastAt(Math.min(last, queue.nowNanos() + POLL_NANOS), () -> await(number, expected));
    }
  }

  private void decide(int number, Condition that, boolean required) {
    boolean held = that.holds(facts) == required;
    ledger.decide(
        number,
        held ? Outcome.HELD : Outcome.BROKEN,
        queue.nowNanos(),
        held ? "" : that.explain(facts));
  }

  /** Schedules an action after all other events that are queued for that time when it arrives. */
  private void lastAt(long timeNanos, Runnable evaluate) {
    queue.at(timeNanos, waitsForSteps ? () -> due.add(evaluate) : () -> queue.after(0, evaluate));
  }
}
