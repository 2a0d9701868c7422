package dev.swarmsim.cli.input;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.recording.RunDirectory;
import dev.swarmsim.cli.recording.SessionDirectory;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.record.Difference;
import dev.swarmsim.simulator.record.LockHeader;
import dev.swarmsim.simulator.record.TraceBuffer;
import dev.swarmsim.simulator.record.TraceException;
import dev.swarmsim.simulator.record.TraceFile;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.FileLimit;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.GZIPInputStream;

/**
 * A recorded run, as found on disk.
 *
 * @param scenario the lock file, or a plain scenario file
 * @param header the header of the lock file; empty for a plain scenario
 * @param trace the trace beside the lock file; empty without one
 * @param changed whether it is a lock file that was edited or damaged after it was recorded
 */
public record RecordedRun(
    Path scenario, Optional<LockHeader> header, Optional<Path> trace, boolean changed) {

  /**
   * Finds the files of a run.
   *
   * @param named a recording directory, a file, or the name of a built-in scenario
   * @throws UserErrorException if there is none
   */
  public static RecordedRun find(Path named) {
    if (ScenarioLoader.isBuiltIn(named) || SessionDirectory.isSession(named)) {
      return new RecordedRun(named, Optional.empty(), Optional.empty(), false);
    }
    Path file = Files.isDirectory(named) ? named.resolve(RunDirectory.LOCK) : named;
    if (Files.isDirectory(named) && !Files.exists(file)) {
      throw new UserErrorException(
          ExitCode.INVALID_SCENARIO,
          "directory \"%s\" contains no %s; name a scenario file, or record a run with: swarmsim run FILE --record DIR"
              .formatted(named, RunDirectory.LOCK));
    }
    if (!Files.exists(file)) {
      throw ScenarioLoader.missing(named);
    }
    try {
      byte[] bytes = FileLimit.ofScenario(file).read(file);
      Optional<LockHeader> header = LockHeader.of(bytes);
      boolean changed = LockHeader.seal(bytes) == Checksum.Seal.BROKEN;
      return new RecordedRun(file, header, header.flatMap(_ -> trace(file)), changed);
    } catch (IOException unreadable) {
      throw new UserErrorException(
          ExitCode.INVALID_SCENARIO, "cannot read \"" + file + "\": " + IoErrorText.of(unreadable));
    }
  }

  private static Optional<Path> trace(Path lock) {
    return List.of(RunDirectory.TRACE, RunDirectory.COMPRESSED_TRACE).stream()
        .map(lock::resolveSibling)
        .filter(Files::exists)
        .findFirst();
  }

  /** Returns the options with the recorded end time applied. */
  public RunOptions options(RunOptions base) {
    OptionalLong until = header.map(LockHeader::untilNanos).orElse(OptionalLong.empty());
    return until.isPresent() ? base.until(until.getAsLong()) : base;
  }

  /** Returns a notice if another build or JDK recorded the run. */
  public Optional<String> otherProgram() {
    Build now = Version.build();
    return header
        .map(LockHeader::build)
        .filter(then -> then.isOtherThan(now) || !then.java().equals(now.java()))
        .map(then ->
            "recorded by another %s: %s on java %s; this is %s on java %s"
                .formatted(
                    then.isOtherThan(now) ? "version" : "JDK", then, then.java(), now, now.java()));
  }

  /** Describes the damage in the recorded trace; empty if it is intact or absent. */
  public Optional<String> damagedTrace() {
    if (trace.isEmpty()) {
      return Optional.empty();
    }
    try (BufferedReader lines = reader(trace.get())) {
      TraceFile.check(lines.lines());
      return Optional.empty();
    } catch (IOException | UncheckedIOException | TraceException broken) {
      return Optional.of("\"%s\" is damaged: %s".formatted(trace.get(), broken.getMessage()));
    }
  }

  /** Describes the first event at which another run diverges from this one. */
  public List<String> difference(TraceBuffer now) {
    if (trace.isEmpty()) {
      return List.of("cannot show the first difference: there is no recorded trace file");
    }
    try (BufferedReader lines = reader(trace.get())) {
      TraceFile recorded = TraceFile.read(lines.lines());
      return Difference.between(recorded, now)
          .map(found -> found.lines("recorded", "now"))
          .orElse(
              List.of("the recorded trace file matches this run, so the expected hash is wrong"));
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of("cannot read \"" + trace.get() + "\": " + unreadable.getMessage());
    } catch (TraceException broken) {
      return List.of("cannot use \"" + trace.get() + "\": " + broken.getMessage());
    }
  }

  private static BufferedReader reader(Path file) throws IOException {
    InputStream plain = Files.newInputStream(file);
    InputStream bytes = file.toString().endsWith(".gz") ? new GZIPInputStream(plain) : plain;
    return new BufferedReader(new InputStreamReader(bytes, StandardCharsets.UTF_8));
  }
}
