package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.advice.rehearsal.ServiceImpact;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A cluster after an event, from which a rule explains a harm.
 *
 * @param harms those that show without a further step
 * @param impacts returns the effect on a workload; may be empty if there was none
 * @param reasons returns why a workload is short
 * @param allHarms also tries new replicas, after which the run is of no further use; empty if the
 *     cluster has not settled
 */
public record Aftermath(
    NodeInventory<?> before,
    NodeInventory<?> after,
    List<Harm> harms,
    Function<Harm.Subject, Optional<? extends ServiceImpact>> impacts,
    Function<Harm.Subject, String> reasons,
    Supplier<Optional<List<Harm>>> allHarms) {
  Aftermath under(UserAssumptions assumptions) {
    return new Aftermath(
        before, after, assumptions.withoutToleratedGaps(harms), impacts, reasons, allHarms);
  }

  /** Returns the effect on a workload, if the judge finds one of these harms to it. */
  public Optional<? extends ServiceImpact> harmed(Harm.Subject workload, Harm.Kind... kinds) {
    boolean found =
        harms.stream().anyMatch(harm -> harm.subject().equals(workload) && harm.is(kinds));
    return found ? impacts.apply(workload) : Optional.empty();
  }

  /** Explains a workload that has fewer ready replicas in the end. */
  public Optional<String> shortage(Harm.Subject workload) {
    return harmed(workload, Harm.Kind.REPLICAS).map(one -> level(one) + reasons.apply(workload));
  }

  private static String level(ServiceImpact impact) {
    return "%s stays at %s of %s: "
        .formatted(impact.name(), impact.after(), Prose.count(impact.before(), impact.unit()));
  }

  /** Explains a workload that has no ready replica in the end. */
  public Optional<String> outage(Harm.Subject workload) {
    boolean none = impacts.apply(workload).filter(impact -> impact.after() == 0).isPresent();
    return none ? shortage(workload) : Optional.empty();
  }

  /** Explains a workload that has no ready replica for a while. */
  public Optional<String> gap(Harm.Subject workload) {
    return harmed(workload, Harm.Kind.GAP, Harm.Kind.REPLICAS)
        .filter(ServiceImpact::hasGap)
        .map(ServiceImpact::lowPoint);
  }

  /** Explains a rollout that has not finished. */
  public Optional<String> unfinished(Harm.Subject workload) {
    return harmed(workload, Harm.Kind.PROGRESS, Harm.Kind.REPLICAS)
        .map(_ -> "the rollout never finishes: " + reasons.apply(workload));
  }

  /** Returns a clause if no replica of a workload has stopped serving. */
  public Optional<String> unnoticed(Harm.Subject workload, String clause) {
    boolean noticed = impacts.apply(workload).filter(one -> !one.stopped().isEmpty()).isPresent();
    return noticed ? Optional.empty() : Optional.of(clause);
  }

  /** Returns a clause if the quorum is lost. */
  public Optional<String> noQuorum(String clause) {
    return after.hasQuorum() ? Optional.empty() : Optional.of(clause);
  }
}
