package dev.swarmsim.testkit;

import dev.swarmsim.server.observed.RecordingSecrets;
import dev.swarmsim.server.saved.SecretFreeScenario;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.cause.FailureExplainer;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The scenario file of a failed test, and the result of running it.
 *
 * @param yaml the content of the file
 * @param scenario as read from that content; empty if it is invalid
 * @param difference how its run differs from the test; empty if it fails in the same way
 */
record Replay(String yaml, Optional<ScenarioSpec> scenario, Optional<String> difference) {
  /** How long a run continues after the time of the test's failure. */
  private static final long MARGIN_NANOS = Duration.ofMinutes(1).toNanos();

  /** Runs a recorded test, and compares its first failure with the test's. */
  static Replay of(ScenarioSpec recorded, FailedCheck check, long failedNanos) {
    Replay plain = run(recorded, check, failedNanos);
    if (plain.difference().isEmpty()) {
      return plain;
    }
    for (ScenarioSpec reordered :
        List.of(StepOrder.delayed(recorded), StepOrder.triggered(recorded))) {
      Replay replay = run(reordered, check, failedNanos);
      if (replay.difference().isEmpty()) {
        return replay;
      }
    }
    return plain;
  }

  /** Returns the content without secrets; empty if its run would then take another course. */
  Optional<String> withoutSecrets(long failedNanos) {
    if (scenario.isEmpty()) {
      var secrets = new RecordingSecrets();
      String hidden = secrets.scenario(yaml);
      return Optional.of(secrets.unmistakable().in(hidden));
    }
    return SecretFreeScenario.of(
            scenario.get(), RunOptions.DEFAULT.until(failedNanos + MARGIN_NANOS))
        .map(ScenarioWriter::write);
  }

  /** Returns what {@code run} says under the failed check; nothing if the test failed otherwise. */
  List<String> explanation() {
    if (difference.isPresent()) {
      return List.of();
    }
    ScenarioSpec spec = scenario.orElseThrow();
    RunResult result = ScenarioRunner.run(spec, RunOptions.DEFAULT);
    return FailureExplainer.explain(spec, RunOptions.DEFAULT, result).getFirst().lines();
  }

  private static Replay run(ScenarioSpec recorded, FailedCheck check, long failedNanos) {
    String yaml = ScenarioWriter.write(recorded);
    try {
      ScenarioSpec read = ScenarioRunner.reader().read("scenario", yaml);
      return new Replay(
          yaml,
          Optional.of(read),
          check instanceof FailedCheck.Own own
              ? compareState(read, own, failedNanos)
              : compare(read, check, failedNanos));
    } catch (ScenarioException invalid) {
      return new Replay(
          yaml, Optional.empty(), Optional.of("it is invalid: " + invalid.getMessage()));
    }
  }

  private static Optional<String> compare(
      ScenarioSpec scenario, FailedCheck check, long failedNanos) {
    RunResult result =
        ScenarioRunner.run(scenario, RunOptions.DEFAULT.until(failedNanos + MARGIN_NANOS));
    Optional<CheckResult> first =
        result.checks().stream()
            .filter(one -> one.outcome() == CheckResult.Outcome.BROKEN)
            .min(Comparator.comparing(one -> one.timeNanos().orElseThrow()));
    if (first.isEmpty()) {
      return Optional.of("no check fails at that time");
    }
    CheckResult broken = first.get();
    long brokenNanos = broken.timeNanos().orElseThrow();
    // A run has no timeout for commands, so a step may fail at another time.
    boolean onTime =
        check instanceof FailedCheck.OfStep
            || Math.abs(brokenNanos - failedNanos) <= scenario.steps().size();
    if (onTime && check.matches(broken, scenario)) {
      return Optional.empty();
    }
    return Optional.of(
        "at %s it fails \"%s\" with: %s"
            .formatted(VirtualTimes.clock(brokenNanos), broken.name(), broken.detail()));
  }

  private static Optional<String> compareState(
      ScenarioSpec scenario, FailedCheck.Own own, long failedNanos) {
    ScenarioRun run =
        ScenarioRun.open(scenario, RunOptions.DEFAULT.until(failedNanos + scenario.steps().size()));
    while (run.step()) {
      // Only the final state matters.
    }
    return run.stage().nodes().equals(own.nodes())
        ? Optional.empty()
        : Optional.of("its nodes end in another state");
  }
}
