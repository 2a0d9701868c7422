package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.simulator.run.FaultEnded;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.swarm.SwarmRun;
import java.util.ArrayList;
import java.util.List;

/** A run of a few steps, with the reported effects of its faults. */
public final class FaultRun implements Observer {
  private final List<String> faults = new ArrayList<>();
  private final List<FaultEnded> ended = new ArrayList<>();
  private SwarmRun result;

  private FaultRun() {}

  /** Runs steps on three managers and two workers, over the direct wire. */
  public static FaultRun of(String... steps) {
    return with("", steps);
  }

  /**
   * Runs steps with more lines in the file.
   *
   * @param lines as in {@code clocks: {drift: 0..200ppm}}, each with a line break
   */
  public static FaultRun with(String lines, String... steps) {
    String text =
        "scenario: 1\nname: told\ncluster: {managers: 3, workers: 2}\n"
            + lines
            + "steps:\n  - "
            + String.join("\n  - ", steps)
            + "\n";
    try {
      return of(SwarmRun.READER.read("told.yaml", text));
    } catch (ScenarioException wrong) {
      throw new IllegalArgumentException(wrong);
    }
  }

  private static FaultRun of(ScenarioSpec scenario) {
    var run = new FaultRun();
    RunOptions options = RunOptions.DEFAULT.withWire(NetworkModel.Wire.DIRECT).watchedBy(run);
    run.result = SwarmRun.of(scenario, options);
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

  public SwarmRun result() {
    return result;
  }

  /** Returns the effects of a step's faults. */
  public String effect(String id) {
    return ended.stream()
        .filter(fault -> fault.id().equals(id))
        .map(FaultEnded::effect)
        .findFirst()
        .orElseThrow(() -> new AssertionError(id + " has not ended: " + ended));
  }

  /** Returns the log lines about faults. */
  public List<String> lines() {
    return List.copyOf(faults);
  }

  /** Returns whether a line of the log contains a text. */
  public boolean mentions(String text) {
    return faults.stream().anyMatch(line -> line.contains(text));
  }

  @Override
  public String toString() {
    return String.join("\n", faults) + "\n" + result;
  }
}
