package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.assumption.HarmWaiver;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import java.util.List;

/** The decision to accept some findings, and its reason. */
public record Waiver(FindingPattern findings, String reason) {
  /**
   * Parses a pattern followed by a reason.
   *
   * @throws RehearsalException if the pattern is invalid or the reason is missing
   */
  public static Waiver parse(String line, List<? extends AuditRule> rules) {
    String[] parts = line.strip().split("\\s+", 2);
    var findings = new FindingPattern(parts[0].replaceFirst(":$", ""), rules);
    if (parts.length == 1) {
      throw new RehearsalException(
          "a waiver needs a reason, as in \"%s we accept this because ...\"".formatted(findings));
    }
    return new Waiver(findings, parts[1]);
  }

  /** Returns it as the other commands read it. */
  public HarmWaiver ofHarms() {
    return findings.asWaiver(findings + " " + reason);
  }
}
