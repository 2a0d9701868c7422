package dev.swarmsim.simulator.scenario;

import dev.swarmsim.raft.history.Linearizability;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The {@code expect:} section of a scenario.
 *
 * @param checks named checks that must hold after every event
 * @param always conditions that must hold after every event of their span
 * @param never conditions that must be false after every event of their span
 * @param at conditions that must hold at one time
 * @param eventually conditions that must come true within a span
 * @param sometimes what must happen in some run of a campaign
 * @param history the requirement on client operations; empty if not checked
 */
public record Expectations(
    List<NamedCheck> checks,
    List<During> always,
    List<During> never,
    List<Moment> at,
    List<Eventually> eventually,
    List<Sometimes> sometimes,
    Optional<History> history) {
  public Expectations {
    checks = List.copyOf(checks);
    always = List.copyOf(always);
    never = List.copyOf(never);
    at = List.copyOf(at);
    eventually = List.copyOf(eventually);
    sometimes = List.copyOf(sometimes);
  }

  /** Returns empty expectations. */
  public static Expectations none() {
    return ofChecks(List.of());
  }

  /** Returns expectations that only select the built-in checks; an empty list selects all. */
  public static Expectations ofChecks(List<NamedCheck> checks) {
    return new Expectations(
        checks, List.of(), List.of(), List.of(), List.of(), List.of(), Optional.empty());
  }

  /** Returns the latest time mentioned, in virtual nanoseconds from the start; 0 if none. */
  public long lastNanos() {
    return claims().stream()
        .mapToLong(one -> one.toNanos() == Long.MAX_VALUE ? one.deadlineNanos() : one.toNanos())
        .max()
        .orElse(0);
  }

  /**
   * Returns the conditions that can fail a run, in the order of their checks.
   *
   * <p>This record is released, so it holds a {@code settles} as the two entries that mean the
   * same: an {@code eventually}, and on the same line an {@code always} from its deadline.
   */
  public List<Claim> claims() {
    var spans = new ArrayList<>(always);
    var waits = new ArrayList<Claim>();
    for (Eventually wait : eventually) {
      long deadline = wait.afterNanos + wait.withinNanos;
      Optional<During> rest =
          spans.stream()
              .filter(span ->
                  span.line == wait.line
                      && span.fromNanos == deadline
                      && span.that.equals(wait.that))
              .findFirst();
      rest.ifPresent(spans::remove);
      Claim.Form form = rest.isPresent() ? Claim.Form.SETTLES : Claim.Form.EVENTUALLY;
      waits.add(
          new Claim(
              form,
              wait.afterNanos,
              deadline,
              rest.map(During::toNanos).orElse(deadline),
              wait.that,
              wait.line));
    }
    var claims = new ArrayList<Claim>();
    spans.forEach(span -> claims.add(span.as(Claim.Form.ALWAYS)));
    never.forEach(span -> claims.add(span.as(Claim.Form.NEVER)));
    at.forEach(moment -> claims.add(Claim.at(moment.timeNanos, moment.that, moment.line)));
    claims.addAll(waits);
    return claims;
  }

  /** Returns these expectations with other {@link #claims}. */
  public Expectations withClaims(List<Claim> claims) {
    var required = new ArrayList<During>();
    var forbidden = new ArrayList<During>();
    var moments = new ArrayList<Moment>();
    var waits = new ArrayList<Eventually>();
    for (Claim one : claims) {
      var span = new During(one.deadlineNanos(), one.toNanos(), one.that(), one.line());
      var wait =
          new Eventually(
              one.fromNanos(), one.deadlineNanos() - one.fromNanos(), one.that(), one.line());
      switch (one.form()) {
        case ALWAYS -> required.add(span);
        case NEVER -> forbidden.add(span);
        case AT -> moments.add(new Moment(one.deadlineNanos(), one.that(), one.line()));
        case EVENTUALLY -> waits.add(wait);
        case SETTLES -> {
          waits.add(wait);
          required.add(span);
        }
      }
    }
    return new Expectations(checks, required, forbidden, moments, waits, sometimes, history);
  }

  /**
   * A check by its name.
   *
   * @param line its line in the file, from 1
   */
  public record NamedCheck(String name, int line) {}

  /**
   * A condition over a span of virtual time, both ends included.
   *
   * @param fromNanos in virtual nanoseconds from the start
   * @param toNanos in virtual nanoseconds from the start; {@link Long#MAX_VALUE} for the end of the
   *     run
   * @param line its line in the file, from 1
   */
  public record During(long fromNanos, long toNanos, Condition that, int line) {
    private Claim as(Claim.Form form) {
      return new Claim(form, fromNanos, fromNanos, toNanos, that, line);
    }
  }

  /**
   * A condition at one time, evaluated after all events at that time.
   *
   * @param timeNanos in virtual nanoseconds from the start
   * @param line its line in the file, from 1
   */
  public record Moment(long timeNanos, Condition that, int line) {}

  /**
   * A condition that must come true once in a span.
   *
   * @param afterNanos where the span begins, in virtual nanoseconds from the start
   * @param withinNanos how long the span is
   * @param line its line in the file, from 1
   */
  public record Eventually(long afterNanos, long withinNanos, Condition that, int line) {}

  /**
   * A coverage goal that at least one run of a campaign must reach.
   *
   * @param mark the name of a code mark, if it is one
   * @param that a condition, if it is one
   * @param line its line in the file, from 1
   */
  public record Sometimes(Optional<String> mark, Optional<Condition> that, int line) {
    /** Returns the name under which it is counted. */
    public String name() {
      return mark.orElseGet(() -> that.orElseThrow().text());
    }
  }

  /**
   * The linearizability requirement on the client history.
   *
   * @param linearizable which operations must be linearizable together
   * @param budget how many steps the search may take for each object, from 1
   * @param line its line in the file, from 1; 0 if a workload implies it
   */
  public record History(Linearizable linearizable, long budget, int line) {
    /** The default for scenarios with a workload. */
    public static final History STANDARD =
        new History(Linearizable.WRITES, Linearizability.DEFAULT_BUDGET, 0);

    /** The operations to check. {@code toString} returns the scenario syntax. */
    public enum Linearizable {
      /** Only the clients' writes. A swarm guarantees this. */
      WRITES,
      /**
       * The clients' writes and reads. A swarm does not guarantee this while it has two leaders.
       */
      ALL,
      /** All changes to swarm objects, by clients and docker commands. */
      CONTROL;

      @Override
      public String toString() {
        return name().toLowerCase(Locale.ROOT);
      }
    }
  }
}
