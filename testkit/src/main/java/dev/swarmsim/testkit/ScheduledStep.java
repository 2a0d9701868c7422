package dev.swarmsim.testkit;

import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.cluster.steps.Ledger;
import dev.swarmsim.simulator.cluster.steps.StepRunner;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.scenario.Step;
import java.util.List;
import java.util.Optional;

/** A fault in a stage's event queue, and the evidence that it happened. */
final class ScheduledFault {
  private final Step step;
  private Optional<String> skipReason = Optional.empty();
  private Optional<Injection> injection = Optional.empty();

  ScheduledFault(SimStage stage, Step step) {
    this.step = step;
    var runner = new StepRunner(stage.commands().stepContext(), new Ledger());
    runner.onInjection(this::injected);
    runner.schedule(List.of(step), (failed, reason) -> skipReason = Optional.of(reason));
  }

  private void injected(Injection result) {
    injection = Optional.of(result);
    if (result.missed()) {
      skipReason = Optional.of(result.misses().getFirst().reason());
    }
  }

  Step step() {
    return step;
  }

  /** Returns why it could not be injected, such as a target that matched no node. */
  Optional<String> skipReason() {
    return skipReason;
  }

  boolean hadEffect() {
    return injection.isPresent() && !injection.get().effects().isEmpty();
  }
}
