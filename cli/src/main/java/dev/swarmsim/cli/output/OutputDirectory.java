package dev.swarmsim.cli.output;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.server.journal.PrivateFiles;
import dev.swarmsim.simulator.base.stored.ReplacedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Prepares recording directories; rejects those with unrelated files so that none is deleted. */
public final class OutputDirectory {
  private OutputDirectory() {}

  /**
   * Creates the directory for its owner only, or deletes an earlier recording from it.
   *
   * @param ours the names of all files that a recording may have
   * @throws UserErrorException if it cannot be created or contains other files
   */
  public static void prepare(Path path, List<String> ours) {
    create(path, ours);
    try {
      empty(path, ours);
    } catch (IOException unwritable) {
      throw error(path, IoErrorText.of(unwritable));
    }
  }

  /** Like {@link #prepare}, but keeps an earlier recording. */
  public static void create(Path path, List<String> ours) {
    try {
      if (Files.exists(path) && !Files.isDirectory(path)) {
        throw error(path, "it is a file, not a directory");
      }
      PrivateFiles.createDirectories(path);
      try (Stream<Path> content = Files.list(path)) {
        content
            .filter(file -> !ReplacedFile.isPartial(file))
            .map(file -> file.getFileName().toString())
            .filter(name -> !ours.contains(name))
            .min(String::compareTo)
            .ifPresent(other -> {
              throw error(path, "it contains \"" + other + "\"; choose an empty or new directory");
            });
      }
    } catch (IOException unwritable) {
      throw error(path, IoErrorText.of(unwritable));
    }
  }

  /** Deletes the recording's files from the directory. */
  public static void empty(Path path, List<String> ours) throws IOException {
    for (String name : ours) {
      Files.deleteIfExists(path.resolve(name));
    }
  }

  public static UserErrorException error(Path path, String reason) {
    return new UserErrorException(ExitCode.USAGE, "cannot record in \"" + path + "\": " + reason);
  }
}
