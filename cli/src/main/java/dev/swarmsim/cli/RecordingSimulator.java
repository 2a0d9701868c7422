package dev.swarmsim.cli;

import dev.swarmsim.simulator.record.Recorder;
import dev.swarmsim.simulator.record.TraceLevel;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.StoryLine;
import dev.swarmsim.simulator.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Records every run in a directory for replay. */
final class RecordingSimulator extends WrappedSimulator {
  private final RecordFolders folders;
  private final TraceLevel level;
  private final Surroundings surroundings;
  private final Consumer<String> progress;
  private Optional<Path> kept = Optional.empty();

  /**
   * @param folders supplies the directory for each run
   * @param progress receives a line with the location of each recording
   */
  RecordingSimulator(
      Simulator inside,
      RecordFolders folders,
      TraceLevel level,
      Surroundings surroundings,
      Consumer<String> progress) {
    super(inside);
    this.folders = folders;
    this.level = level;
    this.surroundings = surroundings;
    this.progress = progress;
  }

  /** Returns the directory of the last run. */
  Optional<Path> kept() {
    return kept;
  }

  @Override
  public RunResult run(Scenario scenario, RunOptions options, Consumer<StoryLine> story) {
    RecordFolder folder = folders.next(scenario.name());
    var recorder = new Recorder(scenario, options, level);
    List<StoryLine> told = new ArrayList<>();
    RunResult result = super.run(scenario, recorder.watching(), story.andThen(told::add));
    folder.write(recorder.recording(result), told);
    kept = Optional.of(folder.path());
    progress.accept(
        "recorded in "
            + folder.path()
            + "; replay it with: "
            + ShellWords.quote(surroundings.command())
            + " replay "
            + ShellWords.quote(folder.path().toString()));
    return result;
  }
}
