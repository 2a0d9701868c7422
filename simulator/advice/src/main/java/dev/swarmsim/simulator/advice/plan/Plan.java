package dev.swarmsim.simulator.advice.plan;

import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.harm.Threshold;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a command does in one run.
 *
 * @param changes the affected objects; after an error, those that were changed before it
 * @param errors those of the client
 * @param unchanged the objects that it submits as they are
 * @param doubts what the result depends on and the copy lacks
 * @param run the scenario that repeats the run
 */
public record Plan(
    List<ObjectChange> changes,
    List<String> errors,
    List<String> warnings,
    List<String> unchanged,
    List<Harm> harms,
    List<String> doubts,
    PlanWording wording,
    ScenarioSpec run) {
  /** Orders plans from the least harmful to the most. */
  static final Comparator<Plan> BY_HARM =
      Comparator.comparing((Plan plan) -> !plan.errors().isEmpty())
          .thenComparing(Plan::isBlocked)
          .thenComparing(plan ->
              plan.rollouts().stream()
                  .map(Rollout::ending)
                  .max(Comparator.naturalOrder())
                  .orElse(Rollout.Ending.CONVERGED))
          .thenComparingInt(plan ->
              plan.rollouts().stream()
                  .mapToInt(rollout -> rollout.impact().before() - rollout.impact().fewest())
                  .sum())
          .thenComparingInt(plan -> plan.changes().size());

  /** Returns the rollouts of all affected workloads. */
  public List<Rollout> rollouts() {
    return changes.stream().flatMap(change -> change.rollout().stream()).toList();
  }

  /**
   * Returns this plan without the harms that the user accepts, and the doubts that they have
   * settled.
   */
  public Plan under(UserAssumptions assumptions) {
    List<Harm> remaining = assumptions.remaining(harms, Threshold.PLAN, List.of());
    List<String> open =
        doubts.stream()
            .filter(doubt ->
                !Harm.doubts(harms).contains(doubt) || Harm.doubts(remaining).contains(doubt))
            .toList();
    return new Plan(
        changes, errors, warnings, unchanged, remaining, assumptions.open(open), wording, run);
  }

  /** Returns the errors as one text; empty if the command succeeds. */
  public Optional<String> error() {
    return errors.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", errors));
  }

  /** Returns whether the command is rejected, or does harm that fails a plan. */
  public boolean isBlocked() {
    return !errors.isEmpty() || Threshold.PLAN.fails(harms);
  }

  /** Returns whether no other run can end differently. */
  boolean isInert() {
    return changes.isEmpty() && (errors.isEmpty() || !wording.terms().randomOrder());
  }

  /** Returns the harms that no rollout shows. Without a quorum, the client's error says so. */
  List<Harm> furtherHarms() {
    Set<String> shown =
        changes.stream()
            .filter(change ->
                change
                    .rollout()
                    .filter(one -> one.ending() != Rollout.Ending.CONVERGED)
                    .isPresent())
            .map(change -> change.kind().toLowerCase(Locale.ROOT) + " " + change.name())
            .collect(Collectors.toSet());
    return harms.stream()
        .filter(harm ->
            switch (harm.kind()) {
              case GAP -> harm.reason().is(HarmCause.ENDPOINTS);
              case QUORUM -> errors.isEmpty();
              case REPLICAS, PROGRESS ->
                  !shown.contains(harm.subject().kind() + " " + harm.subject().name());
              case DATA_DELETED,
                  DATA_LOST,
                  DATA_SHARED,
                  DATA_LEFT,
                  DATA_DISCARDED,
                  ROUTE,
                  REPLACEMENT,
                  QUORUM_GAP ->
                  true;
            })
        .toList();
  }
}
