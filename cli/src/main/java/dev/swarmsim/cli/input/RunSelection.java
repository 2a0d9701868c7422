package dev.swarmsim.cli.input;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.recording.Session;
import dev.swarmsim.cli.recording.SessionDirectory;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Arguments that select one run: its scenario or recording, its seed and its end time. */
public final class RunSelection {
  @Parameters(
      index = "0",
      paramLabel = "FILE|DIR",
      description =
          "Scenario file, name of a shipped scenario, lock file, or directory written by --record.")
  private Path named;

  @Option(
      names = "--seed",
      paramLabel = "N",
      converter = Seeds.class,
      description = "Random seed, decimal or 0x... (default: the scenario's seed).")
  private Optional<Long> seed = Optional.empty();

  private Optional<RecordedRun> found = Optional.empty();

  /** Returns the path as given on the command line. */
  public Path named() {
    return named;
  }

  /**
   * Returns the recorded session, or empty if the path is not a session.
   *
   * @param at virtual nanoseconds since its start at which to stop; empty for its end
   * @throws UserErrorException if it cannot be read
   */
  public Optional<Session> session(Simulator simulator, Optional<Long> at) {
    if (!SessionDirectory.isSession(named)) {
      return Optional.empty();
    }
    if (seed.isPresent()) {
      throw new UserErrorException(
          ExitCode.USAGE, "--seed cannot be used with a recorded session, which has its own seed");
    }
    return Optional.of(Session.read(SessionDirectory.of(named), at, simulator.reader()));
  }

  private RecordedRun found() {
    if (found.isEmpty()) {
      found = Optional.of(RecordedRun.find(named));
    }
    return found.get();
  }

  /**
   * Reads the scenario and applies {@code --seed}.
   *
   * @param warnings receives a line if it is a lock file that was changed
   * @throws UserErrorException if the file is missing or unreadable
   * @throws ScenarioException if it is not a scenario
   */
  public ScenarioSpec scenario(Simulator simulator, Consumer<String> warnings)
      throws ScenarioException {
    ScenarioSpec scenario =
        new ScenarioLoader(simulator.reader(), warnings).read(found().scenario());
    return seed.map(value -> scenario.but().seed(value).build()).orElse(scenario);
  }

  /** Returns options that end the run where the recording ended, if there is one. */
  public RunOptions options() {
    return found().options(RunOptions.DEFAULT);
  }

  /** Returns the notice to print if another build recorded the run. */
  public RerunNotice notice() {
    return new RerunNotice(named, seed.isPresent() ? Optional.empty() : found().header());
  }
}
