package dev.swarmsim.cli.testing;

import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.recording.RunDirectory;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.server.saved.SecretFreeScenario;
import dev.swarmsim.simulator.record.Recording;
import dev.swarmsim.simulator.record.RunRecorder;
import dev.swarmsim.simulator.record.TraceLevel;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Records each failing run in its own directory for replay, without its secrets. A run that holds
 * writes nothing: its last events are only in a ring buffer in memory.
 */
final class FailureRecordingSimulator extends ForwardingSimulator {
  private final Path base;
  private final Consumer<String> problems;
  private Optional<Path> kept = Optional.empty();

  /**
   * @param base parent of the recordings, which are named by scenario and seed
   * @param problems receives the reason if a run cannot be saved; the run still counts
   */
  FailureRecordingSimulator(Simulator delegate, Path base, Consumer<String> problems) {
    super(delegate);
    this.base = base;
    this.problems = problems;
  }

  /** Returns the directory of the last run, if it was saved. */
  Optional<Path> kept() {
    return kept;
  }

  @Override
  public RunResult run(ScenarioSpec scenario, RunOptions options, Consumer<RunLogLine> log) {
    kept = Optional.empty();
    var recorder = new RunRecorder(scenario, options, TraceLevel.LAST);
    List<RunLogLine> lines = new ArrayList<>();
    RunResult result = super.run(scenario, recorder.watching(), log.andThen(lines::add));
    if (!result.held()) {
      kept = keepWithoutSecrets(recorder.recording(result), lines);
    }
    return result;
  }

  private Optional<Path> keepWithoutSecrets(Recording recording, List<RunLogLine> lines) {
    OptionalLong until = recording.untilNanos();
    RunOptions settings =
        until.isPresent() ? RunOptions.DEFAULT.until(until.getAsLong()) : RunOptions.DEFAULT;
    Optional<ScenarioSpec> hidden = SecretFreeScenario.of(recording.lock(), settings);
    if (hidden.isEmpty()) {
      problems.accept(
          "the run is not saved, because %s; --record DIR saves it with its secrets"
              .formatted(SecretFreeScenario.IMPOSSIBLE));
      return Optional.empty();
    } else if (hidden.get().equals(recording.lock())) {
      return keep(recording, lines);
    }

    // The log and the result quote the output of commands, so they come from the new run too.
    var log = new ArrayList<RunLogLine>();
    return keep(RunRecorder.record(hidden.get(), settings, TraceLevel.LAST, log::add), log);
  }

  private Optional<Path> keep(Recording recording, List<RunLogLine> lines) {
    RunResult result = recording.result();
    Path directory =
        base.resolve(
            RunDirectories.plain(result.scenario()) + "-seed-" + Seeds.format(result.seed()));
    try {
      RunDirectory.prepare(directory).write(recording, lines);
      return Optional.of(directory);
    } catch (UserErrorException unwritable) {
      problems.accept(unwritable.getMessage() + "; use --failures DIR to save failures elsewhere");
      return Optional.empty();
    }
  }
}
