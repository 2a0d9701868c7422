package dev.swarmsim.simulator.scenario;

import dev.swarmsim.raft.history.Linearizability;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The {@code expect:} section of a scenario.
 *
 * @param checks named checks that must hold after every event
 * @param claims the conditions that can fail a run, in the order of their checks
 * @param sometimes what must happen in some run of a campaign
 * @param history the requirement on client operations; empty if not checked
 */
public record Expectations(
    List<NamedCheck> checks,
    List<Claim> claims,
    List<Sometimes> sometimes,
    Optional<History> history) {
  /** The key with which a file lets a claim, a step or a section go untested. */
  public static final String MAY_BE_UNTESTED = "may-be-untested";

  /** Sorts by form. The two forms that wait count as one. */
  private static final Comparator<Claim> ORDER =
      Comparator.comparing(
          claim -> claim.form() == Claim.Form.SETTLES ? Claim.Form.EVENTUALLY : claim.form());

  public Expectations {
    checks = List.copyOf(checks);
    claims = claims.stream().sorted(ORDER).toList();
    sometimes = List.copyOf(sometimes);
  }

  /** Returns empty expectations. */
  public static Expectations none() {
    return ofChecks(List.of());
  }

  /** Returns expectations that only select the built-in checks; an empty list selects all. */
  public static Expectations ofChecks(List<NamedCheck> checks) {
    return new Expectations(checks, List.of(), List.of(), Optional.empty());
  }

  /** Returns the latest time mentioned, in virtual nanoseconds from the start; 0 if none. */
  public long lastNanos() {
    return claims().stream()
        .mapToLong(one -> one.toNanos() == Long.MAX_VALUE ? one.deadlineNanos() : one.toNanos())
        .max()
        .orElse(0);
  }

  /** Returns these expectations with other claims. */
  public Expectations withClaims(List<Claim> others) {
    return new Expectations(checks, others, sometimes, history);
  }

  /**
   * A check by its name.
   *
   * @param line its line in the file, from 1
   */
  public record NamedCheck(String name, int line) {}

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
