package dev.swarmsim.cli.ci;

import dev.swarmsim.simulator.advice.audit.Severity;
import java.util.Optional;

/**
 * A message for a place in the source: an annotation, or a result in SARIF.
 *
 * @param id stays the same from run to run, and differs from that of each other alert
 * @param place empty if no file is known to be the right one
 */
public record Alert(
    String id,
    String title,
    Rule rule,
    Severity severity,
    Optional<FileLine> place,
    String message) {
  private static final Rule FAILURE =
      new Rule(
          "failure", "A simulation did not pass.", "Repeat it with the command in the message.");

  /**
   * A kind of alert.
   *
   * @param description what it finds, in sentences, of which the first can stand alone
   * @param help what to do about it
   */
  public record Rule(String id, String description, String help) {}

  /** Returns the alert of a simulation that did not pass. */
  public static Alert error(String title, Optional<FileLine> place, String message) {
    return new Alert(title, title, FAILURE, Severity.HIGH, place, message);
  }
}
