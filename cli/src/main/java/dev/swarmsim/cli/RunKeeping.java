package dev.swarmsim.cli;

import dev.swarmsim.cli.text.Moments;
import dev.swarmsim.simulator.record.TraceLevel;
import dev.swarmsim.simulator.run.RunOptions;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Options of {@code run} for the end time, recording and the determinism check. */
final class RunKeeping {
  private static final String FAILURES = "swarmsim-failures";
  private static final String VARIABLE = "SWARMSIM_FAILURES";
  private static final String OFF = "off";

  @Option(
      names = "--until",
      paramLabel = "TIME",
      converter = Moments.class,
      description = "Stop at this virtual time, such as 1m30s (default: the end).")
  private Optional<Long> until = Optional.empty();

  @Option(
      names = "--record",
      paramLabel = "DIR",
      description = "Write the result, trace, lock file and log to DIR.")
  private Optional<Path> record = Optional.empty();

  @Option(
      names = "--trace",
      paramLabel = "LEVEL",
      description = "Trace detail for --record: off, last, events or full (default: last).")
  private Optional<TraceLevel> level = Optional.empty();

  @Option(
      names = "--check-determinism",
      description =
          "Run twice; if the runs differ, show the first different event and exit with code 5.")
  private boolean twice;

  @Option(
      names = "--failures",
      paramLabel = "DIR",
      description =
          "Where to record failing runs without --record, or off (default: $SWARMSIM_FAILURES,"
              + " otherwise swarmsim-failures).")
  private Optional<Path> failures = Optional.empty();

  private Optional<TwiceSimulator> compared = Optional.empty();
  private Supplier<Optional<Path>> kept = Optional::empty;

  /** Returns the options with {@code --until} applied. */
  RunOptions options(RunOptions others) {
    return until.isPresent() ? others.until(until.get()) : others;
  }

  /**
   * Validates the combination of options.
   *
   * @throws MistakeException if it is invalid
   */
  void check() {
    if (level.isPresent() && record.isEmpty()) {
      throw new MistakeException(ExitCode.USAGE, "--trace needs --record DIR");
    }
  }

  /**
   * Wraps the simulator to record and repeat runs as the options request.
   *
   * @param alone whether only one scenario is run
   */
  Simulator wrap(
      Simulator simulator, boolean alone, Surroundings surroundings, Consumer<String> progress) {
    Simulator keeping = keeping(simulator, alone, surroundings, progress);
    if (twice) {
      compared = Optional.of(new TwiceSimulator(keeping, simulator, progress));
      return compared.get();
    }
    return keeping;
  }

  private Simulator keeping(
      Simulator simulator, boolean alone, Surroundings surroundings, Consumer<String> progress) {
    if (record.isPresent()) {
      var folders = new RecordFolders(record.get(), alone);
      TraceLevel kept = level.orElse(TraceLevel.LAST);
      var recording = new RecordingSimulator(simulator, folders, kept, surroundings, progress);
      this.kept = recording::kept;
      return recording;
    }
    Path base =
        failures.orElseGet(
            () -> Path.of(surroundings.environment().getOrDefault(VARIABLE, FAILURES)));
    if (base.toString().equals(OFF)) {
      return simulator;
    }
    var keeping = new KeepingSimulator(simulator, base, progress);
    kept = keeping::kept;
    return keeping;
  }

  /** Returns the directory of the last run, if it was saved. */
  Optional<Path> kept() {
    return kept.get();
  }

  /** Returns whether the determinism check found a difference. */
  boolean differed() {
    return compared.filter(TwiceSimulator::differed).isPresent();
  }
}
