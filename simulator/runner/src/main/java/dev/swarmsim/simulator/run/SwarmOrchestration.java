package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.check.Violation;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A swarm for one run of a scenario, with the checks that the scenario names. */
final class SwarmOrchestration implements Orchestration {

  private final ScenarioSpec scenario;
  private final WorldStage stage;
  private final StepContext context;

  SwarmOrchestration(ScenarioSpec scenario, RunOptions options, boolean explains) {
    this.scenario = scenario;
    var checks = new LinkedHashSet<String>();
    scenario.expect().checks().forEach(check -> checks.add(check.name()));
    if (checks.isEmpty()) {
      checks.addAll(Checks.names());
    }
    List<Checks.Kind> custom = options.customChecks();
    custom.forEach(kind -> checks.add(kind.name()));
    this.stage =
        new WorldStage(
            scenario,
            scenario.cluster().nodes(),
            options,
            explains,
            new Checks(checks, custom, this::onViolation),
            new BreachDesk());
    this.context =
        stage.stepContext(
            stage
                .world()
                .infrastructure()
                .software()
                .client(scenario.files(), stage.observers()::fileRead));
  }

  private void onViolation(Violation violation) {
    stage
        .world()
        .infrastructure()
        .checkFailed(new CheckFailure(violation.check(), violation.timeNanos(), violation.text()));
  }

  WorldStage stage() {
    return stage;
  }

  @Override
  public StepContext context() {
    return context;
  }

  @Override
  public void watchedBy(Observer observer) {
    stage.watchedBy(observer);
  }

  @Override
  public LivenessGoal convergence() {
    return new SwarmConvergence(stage.world());
  }

  @Override
  public Function<Condition, Optional<String>> missingServices() {
    var names = new ServiceNames(scenario.cluster());
    stage.watchedBy(names);
    return names::missingIn;
  }
}
