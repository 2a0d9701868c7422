package dev.swarmsim.simulator.swarm;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.steps.ExpectationWatch;
import dev.swarmsim.simulator.run.steps.HistoryWatch;
import dev.swarmsim.simulator.run.steps.Ledger;
import dev.swarmsim.simulator.run.steps.StepRunner;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The result of a scenario's steps, conditions and clients on a swarm. A violated invariant throws.
 * Scenarios with random choices or a liveness check are tested in the runner module.
 */
public record SwarmRun(List<CheckResult> checks, List<String> findings, String traceHash) {
  /** Validates check names, commands and their flags. */
  public static final ScenarioReader READER = ScenarioRunner.reader();

  /** Opens a stage with a scenario's cluster, and returns once that has formed. */
  public static WorldStage open(ScenarioSpec scenario, RunOptions options) {
    return WorldStage.open(scenario, options, 0);
  }

  /** Runs a scenario to its end, or to the time at which the settings stop it. */
  public static SwarmRun of(ScenarioSpec scenario, RunOptions options) {
    assertFalse(needsTheRunner(scenario), "this scenario needs the runner module");
    WorldStage stage = WorldStage.forRun(scenario, options);
    Infrastructure infrastructure = stage.cluster().infrastructure();
    infrastructure.listen(
        new InfrastructureListener() {
          @Override
          public void checkFailed(CheckFailure failure) {
            infrastructure.fail(new AssertionError(failure));
          }
        });
    long endsNanos = Math.min(scenario.endsNanos(), options.untilNanos().orElse(Long.MAX_VALUE));
    var ledger = new Ledger();
    var steps = new StepRunner(stage.commands().stepContext(), ledger);

    CompletableFuture<?> formed = stage.cluster().bootstrap().formed();
    steps.schedule(scenario.steps());
    var conditions = new ExpectationWatch(stage.cluster(), ledger);
    Optional<HistoryWatch> history = HistoryWatch.start(stage.cluster(), ledger);

    while (stage.nextNanos() <= endsNanos) {
      stage.step();
    }
    if (formed.isDone()) {
      formed.join();
    }
    infrastructure.changed();
    steps.close();
    conditions.close(steps, Optional.empty());
    steps.excuseUnfinished();
    history.ifPresent(watch -> watch.check(true));
    return new SwarmRun(ledger.results(), infrastructure.findings(), stage.traceHash());
  }

  private static boolean needsTheRunner(ScenarioSpec scenario) {
    return scenario.swarm().isPresent()
        || scenario.liveness().isPresent()
        || !scenario.expect().sometimes().isEmpty()
        || !(scenario.verdict() instanceof ExpectedVerdict.Holds);
  }

  /** Returns the steps and conditions that failed or remained undecided. */
  public List<CheckResult> failures() {
    return checks.stream().filter(check -> check.outcome() != CheckResult.Outcome.HELD).toList();
  }

  public boolean held() {
    return failures().isEmpty();
  }
}
