package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Minimizes failing scenarios. Without a time limit the result is deterministic and independent of
 * the number of threads.
 */
public final class Shrinker {
  /** The number of identical reruns that make a failure count as stable. */
  private static final int RERUNS = 3;

  private static final int SEEDS_FOR_FEWER_NODES = 5;
  private static final int OTHER_SEEDS = 100;
  private static final String MADE_CONCRETE = "made concrete";

  private final Trial trial;
  private final Function<ScenarioSpec, List<ScenarioSpec>> concrete;
  private final KeptSteps.Search causes;
  private final ScenarioReader reader;
  private final OrderedExecutor workers;
  private final Consumer<Progress> listener;

  /**
   * One improvement.
   *
   * @param what the name of the pass
   * @param before the previous size
   * @param after the new size
   * @param runs how many scenarios were run so far
   * @param best the scenario so far, with its verdict
   */
  public record Progress(
      String what, ScenarioSize before, ScenarioSize after, int runs, ScenarioSpec best) {}

  /**
   * @param trial runs a scenario
   * @param concrete returns equivalent scenarios with fewer random choices; see {@link
   *     ResolvedScenarios#of}
   * @param causes finds the steps that a failure needs
   * @param reader reads what {@link ScenarioWriter} wrote
   * @param workers runs candidates concurrently, within the time limit
   * @param listener receives each improvement
   */
  public Shrinker(
      Trial trial,
      Function<ScenarioSpec, List<ScenarioSpec>> concrete,
      KeptSteps.Search causes,
      ScenarioReader reader,
      OrderedExecutor workers,
      Consumer<Progress> listener) {
    this.trial = trial;
    this.concrete = concrete;
    this.causes = causes;
    this.reader = reader;
    this.workers = workers;
    this.listener = listener;
  }

  /**
   * Minimizes a scenario.
   *
   * @return the result; empty if the scenario does not fail
   */
  public Optional<ShrinkResult> shrink(ScenarioSpec scenario) {
    Trial.Result ran = trial.run(scenario);
    return ran.failure()
        .map(failure -> shrink(new CandidateTester.Reproduction(scenario, ran), failure));
  }

  private ShrinkResult shrink(CandidateTester.Reproduction first, Failure failure) {
    var round = new Round();
    var tester =
        new CandidateTester(
            trial,
            reader,
            workers,
            first,
            Symptom.of(first.ran()),
            (before, after) ->
                listener.accept(
                    new Progress(
                        round.pass,
                        before.size(),
                        after.size(),
                        round.tester.runs(),
                        RegressionScenario.of(after))));
    round.tester = tester;
    // A built-in check must hold with or without faults, so any way to break it is the same bug.
    if (RunResult.invariant(failure.check()).isEmpty()) {
      round.pass = MADE_CONCRETE;
      if (tester
          .improve(List.of(ScenarioEdits.numbered(concrete.apply(first.scenario()).getLast())))
          .isPresent()) {
        round.pass(new CutTheEnd());
        tester.keepCause(causes);
      }
      // Once "leader" is resolved to a name, a fault that has only moved the leader seems needed.
      round.pass(FewerSteps.faults());
    }
    round.pass = MADE_CONCRETE;
    tester.improve(concrete.apply(tester.best()));
    round.pass(SwitchWire.quick());
    boolean finished = round.passes(round.small());
    if (finished) {
      String before = text(tester);
      round.pass(new OtherSeeds(OTHER_SEEDS));
      finished = !tester.timedOut() && (text(tester).equals(before) || round.passes(round.small()));
    }
    round.pass(SwitchWire.standard());
    CandidateTester.Reproduction best = tester.reproduction();
    return new ShrinkResult(
        RegressionScenario.of(best),
        best.ran().failure().orElseThrow(),
        ScenarioSize.of(
            ScenarioGenerator.concrete(first.scenario(), first.scenario().seed()),
            first.ran().endNanos()),
        best.size(),
        tester.runs(),
        tester.repeats(),
        finished,
        steady(best));
  }

  private static String text(CandidateTester tester) {
    return ScenarioWriter.write(tester.best());
  }

  private boolean steady(CandidateTester.Reproduction best) {
    for (int i = 0; i < RERUNS; i++) {
      if (!trial.run(best.scenario()).equals(best.ran())) {
        return false;
      }
    }
    return true;
  }

  /** Runs the passes and tracks the current one. */
  private static final class Round {
    private CandidateTester tester;
    private String pass = "";

    private List<Pass> small() {
      return List.of(
          new CutTheEnd(),
          FewerSteps.faults(),
          FewerSteps.commands(),
          new FewerClients(),
          new FewerExpectations(),
          new FewerNodes(SEEDS_FOR_FEWER_NODES),
          new DefaultSettings(),
          new EarlierSteps(),
          new EarlierHealing(),
          new SimplerSteps(),
          new CutTheEnd());
    }

    private void pass(Pass next) {
      pass = next.name();
      next.improve(tester);
    }

    /** Repeats the passes until none helps; returns false if time ran out first. */
    private boolean passes(List<Pass> passes) {
      String before;
      do {
        before = text(tester);
        for (Pass next : passes) {
          if (tester.timedOut()) {
            return false;
          }
          pass(next);
        }
      } while (!before.equals(text(tester)));
      return !tester.timedOut();
    }
  }
}
