package dev.swarmsim.cli.ci;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The outcome of a command, as build servers get it.
 *
 * @param remarks sentences on the whole outcome, such as what it assumes
 * @param misplaced sentences on why alerts lack their right file, and what to do about that
 */
public record CiResult(List<Suite> suites, List<String> remarks, List<String> misplaced) {
  /**
   * The test cases of one scenario, campaign, sweep or check.
   *
   * @param wallNanos how long it took, in real nanoseconds
   * @param properties names and values, in order
   */
  public record Suite(
      String name,
      Optional<FileLine> place,
      long wallNanos,
      List<Map.Entry<String, String>> properties,
      List<CiCase> cases) {
    long count(CiCase.Status status) {
      return cases.stream().filter(one -> one.status() == status).count();
    }
  }

  public CiResult(List<Suite> suites) {
    this(suites, List.of(), List.of());
  }

  /** Returns the alerts of all cases. */
  public List<Alert> alerts() {
    return suites.stream()
        .flatMap(suite -> suite.cases().stream())
        .flatMap(one -> one.alerts().stream())
        .toList();
  }
}
