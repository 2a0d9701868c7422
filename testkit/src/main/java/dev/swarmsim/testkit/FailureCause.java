package dev.swarmsim.testkit;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.reason.FailureReason;
import dev.swarmsim.simulator.runner.cause.FailureExplainer;
import dev.swarmsim.simulator.runner.cause.FailureExplanation;
import dev.swarmsim.simulator.runner.diagnosis.ReasonWatch;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The cause of a property's first failure. A shrunk failure must have the same cause. Shrinking
 * moves and renumbers steps, so steps are identified only by their kind.
 *
 * @param groups sets of kinds of steps. If all steps of the kinds in any one set are removed, the
 *     condition holds
 * @param stepIds the steps that the explanation of the first failure blames
 * @param cluster the cluster of the first failure
 * @param reason the reason of the first failure, for which a smaller cluster must fail too. If the
 *     reason is about the quorum, several managers must not shrink to one
 */
record FailureCause(
    List<Set<String>> groups,
    Set<String> stepIds,
    Optional<ClusterLayout> cluster,
    Optional<FailureReason> reason) {
  static final FailureCause UNKNOWN =
      new FailureCause(List.of(), Set.of(), Optional.empty(), Optional.empty());

  /** Finds the cause of a failed condition. A scenario cannot repeat a failed line of Java. */
  static FailureCause of(FailureReport failure) {
    if (failure.unmetScenario().isEmpty()) {
      return UNKNOWN;
    }
    ScenarioSpec scenario = failure.unmetScenario().get();
    RunResult result = ScenarioRunner.run(scenario, RunOptions.DEFAULT);
    for (FailureExplanation found :
        FailureExplainer.explain(scenario, RunOptions.DEFAULT, result)) {
      if (found.reason().condition().isPresent()) {
        List<String> kinds =
            found.needed().steps().stream().map(FailureCause::kind).distinct().toList();
        var groups =
            new ArrayList<>(
                found.needed().together()
                    ? List.of(Set.copyOf(kinds))
                    : kinds.stream().map(Set::of).toList());
        // Drop a group if the condition still fails without it: removing all steps of a kind may
        // also remove a step that the condition needs in order to hold.
        groups.removeIf(group -> failsWithout(scenario, group));
        Set<String> ids =
            found.needed().steps().stream()
                .flatMap(step -> step.id().stream())
                .collect(Collectors.toSet());
        return new FailureCause(
            groups, ids, Optional.of(scenario.cluster()), Optional.of(found.reason()));
      }
    }
    return UNKNOWN;
  }

  /** Returns whether a smaller failure has this cause. */
  boolean isCauseOf(FailureReport smaller) {
    Optional<ScenarioSpec> scenario = smaller.unmetScenario();
    return scenario.isEmpty()
        || (keepsReason(scenario.get())
            && groups.stream().noneMatch(group -> failsWithout(scenario.get(), group)));
  }

  private boolean keepsReason(ScenarioSpec scenario) {
    if (cluster.isEmpty() || cluster.get().equals(scenario.cluster())) {
      return true;
    }
    FailureReason first = reason.orElseThrow();
    if (first.isAboutQuorum()
        && cluster.get().managers().count() > 1
        && scenario.cluster().managers().count() == 1) {
      return false;
    }
    var reasons = new ReasonWatch();
    ScenarioRunner.run(scenario, RunOptions.DEFAULT.watchedBy(reasons));
    return reasons.failures().stream()
        .anyMatch(one -> one.condition().isPresent() && one.key().equals(first.key()));
  }

  private static boolean failsWithout(ScenarioSpec scenario, Set<String> kinds) {
    List<Step> others =
        scenario.steps().stream().filter(step -> !kinds.contains(kind(step))).toList();
    String title = scenario.expect().claims().getFirst().title();
    return others.size() == scenario.steps().size()
        || ScenarioRunner.run(scenario.but().steps(others).build(), RunOptions.DEFAULT)
            .checks()
            .stream()
            .anyMatch(check ->
                check.name().equals(title) && check.outcome() == CheckResult.Outcome.BROKEN);
  }

  private static String kind(Step step) {
    return switch (step.action()) {
      case Fault fault -> FaultCatalogue.kindOf(fault).name();
      case Action.Command command -> command.command().replaceAll("[0-9]+", "N");
      default -> step.action().toString();
    };
  }
}
