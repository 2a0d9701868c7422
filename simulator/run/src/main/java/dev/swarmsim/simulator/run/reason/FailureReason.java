package dev.swarmsim.simulator.run.reason;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.scenario.ClusterWords;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Fact;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A failed check, and why the cluster was as it was at that time.
 *
 * @param condition empty for a step or a built-in check
 * @param parts one for each kind; empty if nothing in the cluster's state accounts for the failure
 */
public record FailureReason(
    CheckResult check, Optional<Condition> condition, List<FactReason> parts) {
  public FailureReason {
    parts = FactReason.merged(parts);
  }

  /** Returns what failures with the same reason share, such as {@code members-down+machine-off}. */
  public String key() {
    return parts.stream().map(part -> part.kind().key()).collect(Collectors.joining("+"));
  }

  /** Returns whether a lost quorum may be a part of it, or its condition counts the managers. */
  public boolean isAboutQuorum() {
    Set<FactReason.Kind> kinds =
        EnumSet.of(
            FactReason.Kind.MEMBERS_DOWN, FactReason.Kind.MEMBERS_CUT_OFF, FactReason.Kind.FROZEN);
    List<Fact> counts = List.of(Fact.Plain.MANAGERS_UP, Fact.Plain.MANAGERS_REACHABLE);
    return parts.stream().anyMatch(part -> kinds.contains(part.kind()))
        || condition.filter(that -> !Collections.disjoint(that.facts(), counts)).isPresent();
  }

  /** Returns the reason as a sentence; empty if it has no parts. */
  public Optional<String> sentence(ClusterWords words) {
    if (parts.isEmpty()) {
      return Optional.empty();
    }
    // A command can also fail for a reason of its own, which its error then names.
    String start = condition.isPresent() ? "That is because " : "Meanwhile ";
    return Optional.of(
        parts.stream()
            .map(part -> part.clause(words))
            .collect(Collectors.joining(", and ", start, ".")));
  }
}
