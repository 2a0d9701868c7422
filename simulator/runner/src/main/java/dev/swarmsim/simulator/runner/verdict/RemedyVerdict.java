package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.cluster.WorkloadSetup;
import dev.swarmsim.simulator.run.steps.Ledger;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ReplayPlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides whether a remedy is the reason why the expectations hold, by running without it. */
final class RemedyVerdict {
  static final String TITLE = "the remedy makes the difference";

  /** How many random placements are tried for replicas that are only restarted. */
  private static final int PLACEMENTS = 4;

  private final ScenarioSpec scenario;
  private final RunOptions options;
  private final Set<String> goals;
  private final ScenarioRun control;
  private final Optional<CheckResult> failedGoal;

  private RemedyVerdict(ScenarioSpec scenario, RunOptions options) {
    this.scenario = scenario;
    this.options = options.unwatched();
    this.goals = RunVerdict.expectedTitles(scenario);
    goals.removeAll(RunVerdict.seenTitles(scenario));
    this.control = openWith(List.of());
    this.failedGoal = failedGoal(control);
  }

  /** Runs a scenario without its remedy; empty if it has none. */
  static Optional<RemedyVerdict> of(ScenarioSpec scenario, RunOptions options) {
    return scenario.replay().isPresent() && scenario.steps().stream().anyMatch(ReplayPlan::isRemedy)
        ? Optional.of(new RemedyVerdict(scenario, options))
        : Optional.empty();
  }

  /** Returns what the run without the remedy has shown; empty if a built-in check has ended it. */
  Optional<SeenWatch.Observed> outage() {
    return control.observed();
  }

  /** Opens a run that has other actions in place of the remedy. */
  private ScenarioRun openWith(List<Action> actions) {
    var steps = new ArrayList<Step>();
    var left = new ArrayList<>(actions);
    for (Step step : scenario.steps()) {
      if (ReplayPlan.isRemedy(step)) {
        left.forEach(action ->
            steps.add(
                new Step(Optional.empty(), step.atNanos(), action, Optional.empty(), 0, true)));
        left.clear();
      } else {
        steps.add(step);
      }
    }
    return ScenarioRun.open(scenario.but().steps(steps).build(), options);
  }

  private Optional<CheckResult> failedGoal(ScenarioRun run) {
    return run.finish().checks().stream()
        .filter(
            check -> check.outcome() == CheckResult.Outcome.BROKEN && goals.contains(check.name()))
        .findFirst();
  }

  /** Adds the check {@link #TITLE}, unless the run with the remedy has failed anyway. */
  void decide(WorldStage stage, SeenWatch.Observed own, Ledger ledger) {
    if (ledger.results().stream()
        .anyMatch(check -> check.outcome() == CheckResult.Outcome.BROKEN)) {
      return;
    }
    Optional<String> objection = objection(stage.cluster(), own.aim());
    ledger.decide(
        ledger.enter(TITLE, 0),
        objection.isPresent() ? CheckResult.Outcome.UNDECIDED : CheckResult.Outcome.HELD,
        stage.nowNanos(),
        objection.orElseGet(() -> "without it, this fails: " + failedGoal.orElseThrow().name()));
  }

  private Optional<String> objection(SimCluster cluster, FaultAim aim) {
    if (outage().isEmpty()) {
      return Optional.of("a built-in check ends the run without it; remove the remedy to see that");
    } else if (failedGoal.isEmpty()) {
      return Optional.of(
          "no expectation fails without it; add one that the outage breaks, such as always: [{that:"
              + " \"ready(web) >= 1\"}]");
    }
    SimCluster plain = control.stage().cluster();
    var restarts = new ArrayList<Action>();
    for (String name : plain.replicaCounts().keySet()) {
      if (!ReplayVerdict.isExpected(scenario, name) || plain.facts().replicas(name) == 0) {
        continue;
      } else if (cluster.setupOf(name).isEmpty() || cluster.facts().replicas(name) == 0) {
        return Optional.of("it leaves " + name + " without replicas");
      }
      WorkloadSetup before = plain.setupOf(name).orElseThrow();
      WorkloadSetup after = cluster.setupOf(name).orElseThrow();
      if (after.probes() < before.probes()) {
        return Optional.of(
            "it removes a probe of "
                + name
                + ", whose replicas then count as ready even if they do not work");
      } else if (after.paused() && !before.paused()) {
        return Optional.of("it pauses " + name + ", which then gets no release at all");
      } else if (aim.hits(name) < outage().orElseThrow().aim().hits(name)) {
        restarts.add(
            Action.Command.of(
                scenario.orchestrator().client(), Target.Group.A_LIVE_MANAGER, before.restart()));
      }
    }
    return helpsToo(restarts)
        ? Optional.of(
            "a plain restart in its place helps too, because replicas then leave the failing node"
                + " by luck; the test would not notice if the remedy were reverted")
        : Optional.empty();
  }

  private boolean helpsToo(List<Action> restarts) {
    for (int order = 0; order < PLACEMENTS && !restarts.isEmpty(); order++) {
      var actions = new ArrayList<>(restarts);
      if (order > 0) {
        actions.addFirst(new Action.Shuffle(order));
      }
      if (failedGoal(openWith(actions)).isEmpty()) {
        return true;
      }
    }
    return false;
  }
}
