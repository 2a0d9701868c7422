package dev.swarmsim.simulator.advice.audit;

import java.util.List;
import java.util.Optional;

/**
 * A finding, or a rejected input, for readers other than a terminal. It has no private value.
 *
 * @param id its name, such as {@code no-room:shop_web}
 * @param rule empty for a rejected input
 * @param source where the checked files have its subject
 * @param lines what is wrong, the evidence and the fix
 * @param dependsOn what the copy lacks and could change the result, which is then undecided
 * @param waiver the reason for which the user accepts it
 */
public record ReportedFinding(
    String id,
    Optional<AuditRule> rule,
    Severity severity,
    Optional<SourcePlace> source,
    List<String> lines,
    List<String> dependsOn,
    Optional<String> waiver) {
  /** Returns the error for an input that the orchestrator would reject. */
  public static ReportedFinding rejection(Optional<SourcePlace> source, String error) {
    // The id leaves out the line, so that it survives an edit above it.
    String id = "rejected:" + error;
    String line = source.map(place -> place.text() + ": ").orElse("") + error;
    return new ReportedFinding(
        id,
        Optional.empty(),
        Severity.CRITICAL,
        source,
        List.of(line),
        List.of(),
        Optional.empty());
  }
}
