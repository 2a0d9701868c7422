package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;

/** A run of a few steps, with the reported effects of its faults. */
final class FaultRun implements Observer {
  private final List<String> faults = new ArrayList<>();
  private final List<FaultEnded> ended = new ArrayList<>();
  private RunResult result;

  private FaultRun() {}

  /** Runs steps on three managers and two workers, over the direct wire. */
  static FaultRun of(String... steps) {
    return with("", steps);
  }

  /**
   * Runs steps with more lines in the file.
   *
   * @param lines as in {@code clocks: {drift: 0..200ppm}}, each with a line break
   */
  static FaultRun with(String lines, String... steps) {
    String text =
        "scenario: 1\nname: told\ncluster: {managers: 3, workers: 2}\n"
            + lines
            + "steps:\n  - "
            + String.join("\n  - ", steps)
            + "\n";
    try {
      return of(Orchestrators.parser().read("told.yaml", text));
    } catch (ScenarioException wrong) {
      throw new IllegalArgumentException(wrong);
    }
  }

  private static FaultRun of(ScenarioSpec scenario) {
    var run = new FaultRun();
    RunOptions options =
        RunOptions.DEFAULT
            .but()
            .wire(NetworkModel.Wire.DIRECT)
            .watchedBy(run)
            .countingMarks()
            .build();
    run.result = ScenarioRunner.run(scenario, options);
    return run;
  }

  @Override
  public void logged(RunLogLine line) {
    if (line.kind() == RunLogLine.Kind.FAULT) {
      faults.add(line.text());
    }
  }

  @Override
  public void faultEnded(FaultEnded fault) {
    ended.add(fault);
  }

  RunResult result() {
    return result;
  }

  /** Returns the effects of a step's faults. */
  String effect(String id) {
    return ended.stream()
        .filter(fault -> fault.id().equals(id))
        .map(FaultEnded::effect)
        .findFirst()
        .orElseThrow(() -> new AssertionError(id + " has not ended: " + ended));
  }

  /** Returns the log lines about faults. */
  List<String> lines() {
    return List.copyOf(faults);
  }

  /** Returns whether a line of the log contains a text. */
  boolean mentions(String text) {
    return faults.stream().anyMatch(line -> line.contains(text));
  }

  @Override
  public String toString() {
    return String.join("\n", faults) + "\n" + result;
  }
}
