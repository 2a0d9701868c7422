package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.imported.ImportException;
import dev.swarmsim.simulator.imported.SwarmCapture;
import dev.swarmsim.simulator.imported.SwarmFile;
import dev.swarmsim.simulator.imported.source.SavedOutput;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.time.VirtualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the files, directories and standard input that {@code import} is given. */
final class SavedOutputFiles {
  private SavedOutputFiles() {}

  /** Returns the swarm in them, dated by the newest file. */
  static SwarmCapture read(
      List<Path> named, CliContext context, Supplier<Optional<SwarmFile>> earlier) {
    var output = new SavedOutput();
    Instant saved = Instant.EPOCH;
    for (Path path : named) {
      try {
        if (path.toString().equals("-")) {
          output.read("standard input", standardInput(context));
          saved = Instant.now();
          continue;
        }
        for (Path file : files(path)) {
          output.read(file.toString(), FileLimit.DOCKER_OUTPUT.readText(file));
          saved = Collections.max(List.of(saved, Files.getLastModifiedTime(file).toInstant()));
        }
      } catch (IOException unreadable) {
        throw new ImportException(
            "cannot read \""
                + path
                + "\": "
                + IoErrorText.of(unreadable)
                + (path.toString().matches("(tcp|ssh|unix):.*")
                    ? "; put -H before an address"
                    : ""));
      }
    }
    return output.capture(Duration.between(VirtualClock.EPOCH, saved).toNanos(), earlier);
  }

  private static List<Path> files(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    try (Stream<Path> content = Files.list(path)) {
      return content
          .filter(file -> file.getFileName().toString().matches("(?i)[^.].*\\.(jsonl?|txt)"))
          .sorted()
          .toList();
    }
  }

  private static String standardInput(CliContext context) throws IOException {
    var text = new StringBuilder();
    char[] buffer = new char[1 << 16];
    for (int count = context.input().read(buffer);
        count >= 0;
        count = context.input().read(buffer)) {
      if (text.append(buffer, 0, count).length() > FileLimit.DOCKER_OUTPUT.maxBytes()) {
        throw FileLimit.DOCKER_OUTPUT.exceeded();
      }
    }
    return text.toString();
  }
}
