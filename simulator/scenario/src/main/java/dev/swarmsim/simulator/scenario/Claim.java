package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/**
 * An expectation about a condition. All forms have the same shape: the condition may be false until
 * a deadline, and is required from then on.
 *
 * @param fromNanos when the wait begins; the deadline if the form has no wait
 * @param toNanos the last time at which it is required; {@link Long#MAX_VALUE} for the end of the
 *     run
 * @param line its line in the file, from 1
 * @param fromStep the id of a step that waits with {@code when}, from which its times count. Until
 *     that step runs, they count from the start of the wait
 * @param toStep the id of such a step at which its span ends
 * @param mayBeUntested whether a run passes without having tested it
 */
public record Claim(
    Form form,
    long fromNanos,
    long deadlineNanos,
    long toNanos,
    Condition that,
    int line,
    Optional<String> fromStep,
    Optional<String> toStep,
    boolean mayBeUntested) {
  /**
   * How long a condition must stay true by default: longer than a cluster takes to notice a silent
   * node.
   */
  public static final long STAYS_NANOS = 60_000_000_000L;

  /** How long a run without {@code ends} continues after its last time. */
  public static final long MARGIN_NANOS = 10_000_000_000L;

  /** The keys under {@code expect}. */
  public enum Form {
    ALWAYS,
    NEVER,
    AT,
    /** Passes at the first instant at which it is true. */
    EVENTUALLY,
    /** Is true by the deadline, and stays true. */
    SETTLES
  }

  /** Creates a claim with fixed times, which must be tested. */
  public Claim(
      Form form, long fromNanos, long deadlineNanos, long toNanos, Condition that, int line) {
    this(
        form,
        fromNanos,
        deadlineNanos,
        toNanos,
        that,
        line,
        Optional.empty(),
        Optional.empty(),
        false);
  }

  public static Claim at(long timeNanos, Condition that, int line) {
    return new Claim(Form.AT, timeNanos, timeNanos, timeNanos, that, line);
  }

  public static Claim always(long fromNanos, long toNanos, Condition that) {
    return new Claim(Form.ALWAYS, fromNanos, fromNanos, toNanos, that, 0);
  }

  public static Claim never(long fromNanos, long toNanos, Condition that) {
    return new Claim(Form.NEVER, fromNanos, fromNanos, toNanos, that, 0);
  }

  public static Claim eventually(long fromNanos, long deadlineNanos, Condition that, int line) {
    return new Claim(Form.EVENTUALLY, fromNanos, deadlineNanos, deadlineNanos, that, line);
  }

  /** Returns the name of its check. */
  public String title() {
    String start = fromStep.orElseGet(() -> Durations.withDays(fromNanos));
    String wait = "within %s of %s".formatted(Durations.withDays(deadlineNanos - fromNanos), start);
    String head =
        switch (form) {
          case ALWAYS -> "always";
          case NEVER -> "never";
          case AT -> "at " + start;
          case EVENTUALLY -> wait;
          case SETTLES -> "settles " + wait;
        };
    return head + ": " + that.text();
  }

  /** Returns how long a run without {@code ends} must last to decide this claim. */
  public long neededEndNanos() {
    if (toNanos != Long.MAX_VALUE) {
      return toNanos + MARGIN_NANOS;
    }
    return deadlineNanos + (form == Form.SETTLES ? STAYS_NANOS : MARGIN_NANOS);
  }

  /** Returns whether its condition is required beyond its deadline. */
  public boolean hasSpan() {
    return form != Form.AT && form != Form.EVENTUALLY;
  }

  /** Returns this claim at other times. An open end stays open. */
  public Claim moved(LongUnaryOperator time) {
    long from = time.applyAsLong(fromNanos);
    long deadline = from + deadlineNanos - fromNanos;
    long to = toNanos == Long.MAX_VALUE ? toNanos : Math.max(deadline, time.applyAsLong(toNanos));
    return new Claim(form, from, deadline, to, that, line, fromStep, toStep, mayBeUntested);
  }

  /** Returns the claim with the same wait, from another time on. Its fixed end stays. */
  public Claim startingAt(long from) {
    long deadline = from + deadlineNanos - fromNanos;
    long to = toStep.isPresent() ? Long.MAX_VALUE : toNanos;
    return new Claim(
        form,
        from,
        deadline,
        hasSpan() ? to : deadline,
        that,
        line,
        fromStep,
        toStep,
        mayBeUntested);
  }

  public Claim endingAt(long to) {
    return new Claim(
        form, fromNanos, deadlineNanos, to, that, line, fromStep, toStep, mayBeUntested);
  }

  public Claim about(Condition other) {
    return new Claim(
        form, fromNanos, deadlineNanos, toNanos, other, line, fromStep, toStep, mayBeUntested);
  }

  /** Returns this claim as one that must be tested. */
  public Claim required() {
    return new Claim(form, fromNanos, deadlineNanos, toNanos, that, line, fromStep, toStep, false);
  }

  /** Returns this claim without the ids of steps that are gone, or no longer wait. */
  Claim among(List<Step> steps) {
    Predicate<String> waits =
        id ->
            steps.stream()
                .anyMatch(step -> step.when().isPresent() && step.id().equals(Optional.of(id)));
    return new Claim(
        form,
        fromNanos,
        deadlineNanos,
        toNanos,
        that,
        line,
        fromStep.filter(waits),
        toStep.filter(waits),
        mayBeUntested);
  }
}
