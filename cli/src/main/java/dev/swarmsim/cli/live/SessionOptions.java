package dev.swarmsim.cli.live;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.recording.Session;
import dev.swarmsim.cli.recording.SessionDirectory;
import dev.swarmsim.cli.text.DurationConverter;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Options of {@code serve} for resuming and recording a session. */
final class SessionOptions {
  @Option(
      names = "--resume",
      paramLabel = "DIR",
      description =
          "Continue the session recorded in DIR and keep recording there. With --record,"
              + " --no-record or --at, DIR is left unchanged.")
  private Optional<Path> resumed = Optional.empty();

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "With --resume: continue from this virtual time, such as 1m30s, and ignore later"
              + " requests.")
  private Optional<Long> at = Optional.empty();

  @Option(
      names = "--record",
      paramLabel = "DIR",
      description =
          "Record all requests in DIR for swarmsim replay (default: a temporary directory, up to"
              + " 256 MiB and without secrets).")
  private Optional<Path> record = Optional.empty();

  @Option(names = "--no-record", description = "Do not record the session.")
  private boolean noRecord;

  /**
   * Reads the session to resume; empty for a new session.
   *
   * @throws UserErrorException if it is missing or ends before {@code --at}
   */
  Optional<Session> resumed(ScenarioReader reader) {
    if (resumed.isEmpty()) {
      if (at.isPresent()) {
        throw usage("--at needs --resume DIR");
      }
      return Optional.empty();
    }
    if (!Files.exists(resumed.get())) {
      throw ScenarioLoader.missing(resumed.get());
    }
    if (!SessionDirectory.isSession(resumed.get())) {
      throw new UserErrorException(
          ExitCode.INVALID_SCENARIO,
          "\"%s\" is not a recorded session; record one with: swarmsim serve --record DIR"
              .formatted(resumed.get()));
    }
    return Optional.of(Session.read(SessionDirectory.of(resumed.get()), at, reader));
  }

  /** Returns the line that names the other branches of the resumed session, if it has any. */
  Optional<String> otherBranches() {
    List<String> names =
        resumed.stream()
            .flatMap(path -> Stream.ofNullable(path.toFile().listFiles()).flatMap(Stream::of))
            .filter(file -> file.getName().matches("branch-\\d+"))
            .map(File::getPath)
            .sorted()
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "this is the main branch; to continue another one, give --resume its directory: "
                + String.join(", ", names));
  }

  /**
   * Returns the directory to record in; empty if recording is off.
   *
   * @throws UserErrorException if the options conflict or the directory is unusable
   */
  Optional<SessionDirectory> directory() {
    if (noRecord && record.isPresent()) {
      throw usage("use either --record DIR or --no-record, not both");
    }
    if (noRecord) {
      return Optional.empty();
    }
    boolean replaced =
        resumed.map(SessionDirectory::of).filter(old -> old.number() > 0).isPresent();
    if (resumed.isPresent()
        && !replaced
        && at.isEmpty()
        && record.orElse(resumed.get()).equals(resumed.get())) {
      return Optional.of(SessionDirectory.resume(resumed.get()));
    }
    return Optional.of(
        record.map(SessionDirectory::prepare).orElseGet(SessionDirectory::temporary));
  }

  private static UserErrorException usage(String message) {
    return new UserErrorException(ExitCode.USAGE, message);
  }
}
