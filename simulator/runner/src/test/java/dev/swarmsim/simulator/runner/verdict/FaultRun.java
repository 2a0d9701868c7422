package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;

/** A run of a few steps, with its verdict and the log of its faults. */
final class FaultRun implements Observer {
  private final List<String> faults = new ArrayList<>();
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
      return of(ScenarioRunner.reader().read("told.yaml", text));
    } catch (ScenarioException wrong) {
      throw new IllegalArgumentException(wrong);
    }
  }

  private static FaultRun of(ScenarioSpec scenario) {
    var run = new FaultRun();
    RunOptions options =
        RunOptions.DEFAULT.withWire(NetworkModel.Wire.DIRECT).watchedBy(run).countingMarks();
    run.result = ScenarioRunner.run(scenario, options);
    return run;
  }

  @Override
  public void logged(RunLogLine line) {
    if (line.kind() == RunLogLine.Kind.FAULT) {
      faults.add(line.text());
    }
  }

  RunResult result() {
    return result;
  }

  @Override
  public String toString() {
    return String.join("\n", faults) + "\n" + result;
  }
}
