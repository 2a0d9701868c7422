package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The names of the findings whose cause no rule knows, one for each kind of lasting harm. */
public enum HarmRule implements AuditRule {
  QUORUM_LOST,
  DATA_LOST,
  DATA_SHARED,
  REPLICAS_LOST,
  NO_ROUTE,
  NEVER_FINISHES,
  CANNOT_RESTART;

  /** Returns the rules of an orchestrator, followed by these. */
  public static List<AuditRule> after(AuditRule... own) {
    return Stream.concat(Stream.of(own), Stream.of(values())).toList();
  }

  static HarmRule of(Harm harm) {
    return Stream.of(values())
        .filter(one -> one.id().equals(harm.kind().finding()))
        .findFirst()
        .orElseThrow();
  }

  Severity severity(Event event) {
    if (this == DATA_LOST || event.kind() == Event.Kind.NOTHING) {
      return Severity.CRITICAL;
    }
    return event.kind() == Event.Kind.MAXIMUM ? Severity.MEDIUM : Severity.HIGH;
  }

  String advice() {
    return switch (this) {
      case DATA_LOST ->
          "Keep the data on storage that the next replica gets too. If it can be lost, waive this.";
      case DATA_SHARED ->
          "Stop the old replica before the new one starts, and give each replica its own storage.";
      default -> "Remove that cause, or waive this.";
    };
  }

  @Override
  public String id() {
    return Prose.word(this);
  }

  @Override
  public String description() {
    return switch (this) {
      case QUORUM_LOST -> "The cluster cannot be changed.";
      case DATA_LOST -> "Data is deleted or left behind, or ends with its replica.";
      case DATA_SHARED -> "Two replicas write to a directory that allows only one.";
      case REPLICAS_LOST -> "A workload has fewer ready replicas.";
      case NO_ROUTE -> "Requests reach no replica.";
      case NEVER_FINISHES -> "A rollout, drain or deletion never ends.";
      case CANNOT_RESTART -> "A new replica would not work.";
    };
  }

  @Override
  public RuleScope scope() {
    return this == CANNOT_RESTART ? RuleScope.SUBJECT : RuleScope.NONE;
  }

  @Override
  public Optional<String> summary(List<String> subjects) {
    return Optional.empty();
  }
}
