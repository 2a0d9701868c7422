package dev.swarmsim.cli.testing;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.text.DurationConverter;
import dev.swarmsim.simulator.record.TraceLevel;
import dev.swarmsim.simulator.run.RunOptions;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Options of {@code run} for the end time, recording and the determinism check. */
final class RunRecordingOptions {
  private static final String FAILURES = "swarmsim-failures";
  private static final String VARIABLE = "SWARMSIM_FAILURES";
  private static final String OFF = "off";

  @Option(
      names = "--until",
      paramLabel = "TIME",
      converter = DurationConverter.class,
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

  private Optional<DeterminismCheckSimulator> compared = Optional.empty();
  private Supplier<Optional<Path>> kept = Optional::empty;

  /** Returns the options with {@code --until} applied. */
  RunOptions options(RunOptions base) {
    return until.isPresent() ? base.until(until.get()) : base;
  }

  /**
   * Validates the combination of options.
   *
   * @throws UserErrorException if it is invalid
   */
  void check() {
    if (level.isPresent() && record.isEmpty()) {
      throw new UserErrorException(ExitCode.USAGE, "--trace needs --record DIR");
    }
  }

  /**
   * Wraps the simulator to record and repeat runs as the options request.
   *
   * @param single whether only one scenario is run
   */
  Simulator wrap(
      Simulator simulator, boolean single, CliContext context, Consumer<String> progress) {
    Simulator keeping = keeping(simulator, single, context, progress);
    if (twice) {
      compared = Optional.of(new DeterminismCheckSimulator(keeping, simulator, progress));
      return compared.get();
    }
    return keeping;
  }

  private Simulator keeping(
      Simulator simulator, boolean single, CliContext context, Consumer<String> progress) {
    if (record.isPresent()) {
      var directories = new RunDirectories(record.get(), single);
      TraceLevel kept = level.orElse(TraceLevel.LAST);
      var recording = new RecordingSimulator(simulator, directories, kept, context, progress);
      this.kept = recording::kept;
      return recording;
    }
    Path base =
        failures.orElseGet(() -> Path.of(context.environment().getOrDefault(VARIABLE, FAILURES)));
    if (base.toString().equals(OFF)) {
      return simulator;
    }
    var keeping = new FailureRecordingSimulator(simulator, base, progress);
    kept = keeping::kept;
    return keeping;
  }

  /** Returns the directory of the last run, if it was saved. */
  Optional<Path> kept() {
    return kept.get();
  }

  /** Returns whether the determinism check found a difference. */
  boolean differed() {
    return compared.filter(DeterminismCheckSimulator::differed).isPresent();
  }
}
