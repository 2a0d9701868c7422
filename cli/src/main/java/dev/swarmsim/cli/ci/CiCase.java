package dev.swarmsim.cli.ci;

import java.util.List;
import java.util.Optional;

/**
 * One test case.
 *
 * @param group what servers list it under, JUnit's {@code classname}
 * @param summary why it has not passed, in one line
 * @param details the whole text; for a case that has passed, its output
 * @param alerts what is shown at the source, and in SARIF
 */
public record CiCase(
    String name,
    String group,
    Optional<FileLine> place,
    long wallNanos,
    Status status,
    String summary,
    String details,
    List<Alert> alerts) {
  /** How a case has ended. Only {@code FAILED} and {@code ERROR} fail a build. */
  public enum Status {
    PASSED,
    FAILED,
    ERROR,
    SKIPPED
  }

  /** Returns a case that has passed. */
  public static CiCase of(String name, String group, Optional<FileLine> place, long wallNanos) {
    return new CiCase(name, group, place, wallNanos, Status.PASSED, "", "", List.of());
  }

  /** Returns this case with another ending. */
  public CiCase ended(Status how, String why, String text) {
    return new CiCase(name, group, place, wallNanos, how, why, text, alerts);
  }

  /** Returns this case with these alerts. */
  public CiCase alerting(List<Alert> all) {
    return new CiCase(name, group, place, wallNanos, status, summary, details, all);
  }

  /** Returns this case with an error at its place, under its name. */
  public CiCase alerting(String message) {
    return alerting(List.of(Alert.error(name, place, message)));
  }
}
