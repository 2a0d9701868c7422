package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.scenario.ClusterLayout;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Result of a run.
 *
 * @param scenario the scenario's name
 * @param seed the seed of all random streams
 * @param held whether the scenario's expectations were tested, and held; a scenario that expects a
 *     check to break holds when exactly that check broke
 * @param traceHash hash over every event of the run, 16 hexadecimal digits
 * @param virtualNanos duration in virtual nanoseconds
 * @param events how many events happened
 * @param checks the result of each check, in scenario order
 * @param findings warnings that do not fail the run, such as a fault that had no effect
 * @param marks how often each coverage mark was reached
 */
public record RunResult(
    String scenario,
    long seed,
    boolean held,
    String traceHash,
    long virtualNanos,
    long events,
    List<CheckResult> checks,
    List<String> findings,
    SortedMap<String, Long> marks) {
  /**
   * Start of the testkit's message about an expectation that was not tested. In a result, such a
   * check is undecided.
   */
  public static final String NOT_CHECKED = UntestedCheck.PREFIX;

  public RunResult {
    checks = List.copyOf(checks);
    findings = List.copyOf(findings);
    marks = Collections.unmodifiableSortedMap(new TreeMap<>(marks));
  }

  /**
   * Returns the run's failure, even if the scenario expects it. A violated invariant takes
   * precedence because it ends the run; otherwise the earliest failed check is returned.
   */
  public Optional<Failure> failure() {
    return failure(checks, virtualNanos);
  }

  /** Like {@link #failure()}, for comparing runs: the signature masks imported host names too. */
  public Optional<Failure> failure(ClusterLayout cluster) {
    return failure().map(failure -> failure.on(cluster));
  }

  /** Returns the failure of a run with the given results and duration. */
  static Optional<Failure> failure(List<CheckResult> checks, long virtualNanos) {
    Comparator<CheckResult> invariantsFirst =
        Comparator.comparing(check -> invariant(check.name()).isEmpty());
    return checks.stream()
        .filter(check -> check.outcome() == CheckResult.Outcome.BROKEN)
        .min(invariantsFirst.thenComparingLong(check -> check.timeNanos().orElse(virtualNanos)))
        .map(check ->
            Failure.of(check.name(), check.timeNanos().orElse(virtualNanos), check.detail()));
  }

  /** Returns the result title of an invariant, such as {@code always one-leader-per-term}. */
  public static String title(String check) {
    return "always " + check;
  }

  /** Returns the invariant that a result title refers to, if any. */
  public static Optional<String> invariant(String name) {
    return Optional.of(name)
        .filter(title -> title.startsWith(title("")))
        .map(title -> title.substring(title("").length()));
  }
}
