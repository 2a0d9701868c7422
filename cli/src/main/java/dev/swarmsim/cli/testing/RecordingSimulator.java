package dev.swarmsim.cli.testing;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.recording.RunDirectory;
import dev.swarmsim.simulator.record.RunRecorder;
import dev.swarmsim.simulator.record.TraceLevel;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Records every run in a directory for replay. */
final class RecordingSimulator extends ForwardingSimulator {
  private final RunDirectories directories;
  private final TraceLevel level;
  private final CliContext context;
  private final Consumer<String> progress;
  private Optional<Path> kept = Optional.empty();

  /**
   * @param directories supplies the directory for each run
   * @param progress receives a line with the location of each recording
   */
  RecordingSimulator(
      Simulator delegate,
      RunDirectories directories,
      TraceLevel level,
      CliContext context,
      Consumer<String> progress) {
    super(delegate);
    this.directories = directories;
    this.level = level;
    this.context = context;
    this.progress = progress;
  }

  /** Returns the directory of the last run. */
  Optional<Path> kept() {
    return kept;
  }

  @Override
  public RunResult run(ScenarioSpec scenario, RunOptions options, Consumer<RunLogLine> log) {
    RunDirectory directory = directories.next(scenario.name());
    var recorder = new RunRecorder(scenario, options, level);
    List<RunLogLine> lines = new ArrayList<>();
    RunResult result = super.run(scenario, recorder.watching(), log.andThen(lines::add));
    directory.write(recorder.recording(result), lines);
    kept = Optional.of(directory.path());
    progress.accept(
        "recorded in "
            + directory.path()
            + "; replay it with: "
            + DockerCommandLine.quote(context.command())
            + " replay "
            + DockerCommandLine.quote(directory.path().toString()));
    return result;
  }
}
