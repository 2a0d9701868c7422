package dev.swarmsim.simulator.runner.cause;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.evaluator.ConditionWatch;
import dev.swarmsim.simulator.run.reason.FailureReason;
import dev.swarmsim.simulator.runner.cause.FailureExplanation.Since;
import dev.swarmsim.simulator.runner.diagnosis.ReasonWatch;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.runner.shrink.KeptSteps;
import dev.swarmsim.simulator.runner.shrink.OrderedExecutor;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioEnd;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.scenario.expression.Sample;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Explains the failed checks of a run by running it again. Every command and the testkit use it, so
 * they give the same reasons.
 */
public final class FailureExplainer implements Observer {

  /** Shrinking may search this many times longer. */
  private static final int SHRINK_FACTOR = 5;

  private final Map<Condition, Since> conditions = new LinkedHashMap<>();
  private final List<FaultBegan> begun = new ArrayList<>();
  private final List<Failed> failed = new ArrayList<>();
  private Facts facts;

  /** What was known when a check failed; {@code steps} counts those that had begun. */
  private record Failed(Optional<Since> since, int steps) {}

  private FailureExplainer() {}

  /**
   * Returns an explanation for each failed check, in the order in which they failed. They share one
   * budget for the search of their steps.
   *
   * @param options those of the run; their observers receive nothing
   * @return empty if nothing has failed, or if the scenario does not give that result
   */
  public static List<FailureExplanation> explain(
      ScenarioSpec given, RunOptions options, RunResult result) {
    return explain(
        given,
        options,
        result,
        new Reruns(result, Reruns.MAX_EVENTS, Optional.empty()),
        Integer.MAX_VALUE);
  }

  /**
   * Runs a scenario, and finds the steps that its first failure needs, for shrinking. That may take
   * longer than an explanation.
   *
   * @param scenario without random choices
   * @param workers run variants concurrently; their deadline ends the search early
   */
  public static KeptSteps keptSteps(
      ScenarioSpec scenario, RunOptions options, OrderedExecutor workers) {
    RunResult result = ScenarioRunner.run(scenario, options.unwatched().withSeed(scenario.seed()));
    var reruns = new Reruns(result, SHRINK_FACTOR * Reruns.MAX_EVENTS, Optional.of(workers));
    for (FailureExplanation first : explain(scenario, options, result, reruns, 1)) {
      NeededSteps needed = first.needed();
      List<Set<Integer>> groups =
          needed.together()
              ? List.of(needed.steps().stream().map(Step::line).collect(Collectors.toSet()))
              : needed.steps().stream().map(step -> Set.of(step.line())).toList();
      if (needed.finding() != NeededSteps.Finding.OUT_OF_BUDGET) {
        return new KeptSteps(
            groups, needed.finding().compareTo(NeededSteps.Finding.NOTHING_FAILS) <= 0);
      }
    }
    return KeptSteps.anyFault(scenario);
  }

  private static List<FailureExplanation> explain(
      ScenarioSpec given, RunOptions options, RunResult result, Reruns reruns, int maxFailures) {
    // Taking a step away says nothing about why a run differs from a real cluster.
    Set<String> seen = RunVerdict.seenTitles(given);
    boolean onlyDiffers =
        result.checks().stream()
            .filter(check -> check.outcome() == CheckResult.Outcome.BROKEN)
            .allMatch(check -> seen.contains(check.name()));
    if (onlyDiffers) {
      return List.of();
    }
    ScenarioSpec scenario = withFixedSteps(ScenarioGenerator.concrete(given, result.seed()));
    RunOptions quiet = options.unwatched().withSeed(result.seed());
    var explainer = new FailureExplainer();
    var reasons = new ReasonWatch();
    if (!explainer
        .repeat(scenario, quiet.watchedBy(reasons), result)
        .checks()
        .equals(result.checks())) {
      return List.of();
    }

    var explanations = new ArrayList<FailureExplanation>();
    for (FailureReason reason : reasons.failures().stream().limit(maxFailures).toList()) {
      Failed then = explainer.failed.get(explanations.size());
      var before = new TreeMap<String, FaultBegan>();
      explainer.begun.subList(0, then.steps()).forEach(step -> before.putIfAbsent(step.id(), step));
      NeededSteps needed = new StepSearch(scenario, quiet, reruns, reason, before).search();
      explanations.add(
          new FailureExplanation(reason, then.since(), needed, scenario.orchestrator().words()));
    }
    return List.copyOf(explanations);
  }

  /** A step without an id draws its targets by its position, which must not shift. */
  private static ScenarioSpec withFixedSteps(ScenarioSpec scenario) {
    var steps = new ArrayList<Step>();
    for (Step step : scenario.steps()) {
      Optional<String> id = Optional.of(step.id().orElse("step " + (steps.size() + 1)));
      steps.add(
          new Step(
              id,
              step.atNanos(),
              step.action(),
              step.forNanos(),
              step.line(),
              step.mayFail(),
              step.when(),
              step.mayBeUntested()));
    }
    return ScenarioEnd.keeping(scenario).steps(steps).verdict(new ExpectedVerdict.Holds()).build();
  }

  /**
   * Runs the scenario, and evaluates its failing conditions at the end of each tenth of a second.
   */
  private RunResult repeat(ScenarioSpec scenario, RunOptions options, RunResult original) {
    List<String> broken =
        original.checks().stream()
            .filter(check -> check.outcome() == CheckResult.Outcome.BROKEN)
            .map(CheckResult::name)
            .toList();
    ScenarioRun run = ScenarioRun.open(scenario, options.watchedBy(this));
    for (Claim claim : scenario.expect().claims()) {
      if (broken.contains(claim.title())) {
        ConditionWatch.start(
            run.stage().cluster(), claim.that(), sample -> saw(claim.that(), sample));
      }
    }
    while (run.step()) {
      // The observers collect what is needed.
    }
    return run.end();
  }

  private boolean saw(Condition that, Sample sample) {
    Since known = conditions.get(that);
    if (sample.truth().isEmpty()) {
      conditions.remove(that);
    } else if (known == null || !sample.is(known.value())) {
      long now = facts.timeNanos();
      conditions.put(
          that, new Since(sample.is(true), now == 0 ? OptionalLong.empty() : OptionalLong.of(now)));
    }
    return true;
  }

  @Override
  public void attached(SimCluster cluster) {
    facts = cluster.facts();
  }

  @Override
  public void faultBegan(FaultBegan step) {
    begun.add(step);
  }

  @Override
  public void checkFailed(CheckResult check, Optional<Condition> condition) {
    failed.add(new Failed(condition.map(conditions::get), begun.size()));
  }
}
