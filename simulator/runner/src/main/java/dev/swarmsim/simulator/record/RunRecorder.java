package dev.swarmsim.simulator.record;

import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.ScenarioEnd;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Records one run for replay and inspection. Run the scenario with the options from {@link
 * #watching}, then call {@link #recording}.
 */
public final class RunRecorder {
  private final ScenarioSpec scenario;
  private final RunOptions options;
  private final TraceLevel level;
  private final TraceBuffer trace;
  private final Remarks remarks = new Remarks();
  private final EventCounter counting = new EventCounter();
  private final LockInputs lockInputs = new LockInputs();

  /** Collects the resolved steps and file contents for the lock file. */
  private static final class LockInputs implements Observer {
    private final List<FaultBegan> began = new ArrayList<>();
    private final SortedMap<String, String> files = new TreeMap<>();

    @Override
    public void faultBegan(FaultBegan fault) {
      began.add(fault);
    }

    @Override
    public void fileRead(String path, String text) {
      files.put(path, text);
    }
  }

  /**
   * Creates a recorder for one run.
   *
   * @param options the options of that run
   */
  public RunRecorder(ScenarioSpec scenario, RunOptions options, TraceLevel level) {
    this.scenario = ScenarioGenerator.concrete(scenario, options.seed().orElse(scenario.seed()));
    this.options = options;
    this.level = level;
    this.trace = level.newBuffer();
  }

  /** Runs and records a scenario. */
  public static Recording record(
      ScenarioSpec scenario, RunOptions options, TraceLevel level, Consumer<RunLogLine> log) {
    var recorder = new RunRecorder(scenario, options, level);
    return recorder.recording(ScenarioRunner.run(scenario, recorder.watching().loggedTo(log)));
  }

  /** Returns the run options with this recorder's observers added. */
  public RunOptions watching() {
    RunOptions watched = options.watchedBy(trace).watchedBy(counting).watchedBy(lockInputs);
    return level == TraceLevel.FULL ? watched.watchedBy(remarks) : watched;
  }

  /** Returns the recording of the finished run. */
  public Recording recording(RunResult result) {
    ScenarioSpec lock =
        Lock.concrete(
            ScenarioEnd.forFile(scenario, result.virtualNanos()),
            options,
            result.seed(),
            lockInputs.began,
            lockInputs.files);
    return new Recording(
        result,
        RunVerdict.of(scenario, result),
        level,
        trace,
        remarks.all(),
        counting.counters(),
        lock,
        options.untilNanos());
  }
}
