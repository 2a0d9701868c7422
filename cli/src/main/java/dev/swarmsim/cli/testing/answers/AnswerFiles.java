package dev.swarmsim.cli.testing.answers;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.input.ScenarioLink;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.scenario.FileLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the answers in a list, in a table that a spreadsheet has saved, or in a directory. */
final class AnswerFiles {
  /**
   * One student's submission.
   *
   * @param place its file and line
   * @param label the text beside the link, which is usually a name; may be empty
   * @param link parses the link, or throws {@link IllegalArgumentException} with the reason
   */
  record HandedIn(String place, String label, Supplier<ScenarioLink> link) {
    static HandedIn unreadable(String place, String label, String why) {
      return new HandedIn(
          place,
          label,
          () -> {
            throw new IllegalArgumentException(why);
          });
    }
  }

  /** A line of a table that is taken as its title or its headings, and not as a student. */
  record Heading(String place, String text) {}

  private AnswerFiles() {}

  /**
   * @throws UserErrorException if the path cannot be read, or has no answer
   */
  static List<HandedIn> read(Path path, Consumer<Heading> headings) {
    try {
      List<HandedIn> found =
          Files.isDirectory(path)
              ? inDirectory(path)
              : ScenarioLoader.isYaml(path)
                  ? ofStudent(path, "")
                  : new AnswerText(path.toString(), text(path)).ofClass(headings);
      if (found.isEmpty()) {
        throw new UserErrorException(
            ExitCode.USAGE,
            "\"%s\" has no link; give a text or CSV file with a link in each line, or a directory"
                .formatted(path));
      }
      return found;
    } catch (IOException unreadable) {
      throw new UserErrorException(
          ExitCode.USAGE, "cannot read \"%s\": %s".formatted(path, IoErrorText.of(unreadable)));
    }
  }

  /** A learning platform exports a file or a directory for each student. */
  private static List<HandedIn> inDirectory(Path directory) throws IOException {
    var found = new ArrayList<HandedIn>();
    try (Stream<Path> files = Files.walk(directory, 2)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String name = directory.relativize(file).toString();
        try {
          found.addAll(
              file.getFileName().toString().startsWith(".") ? List.of() : ofStudent(file, name));
        } catch (IOException broken) {
          found.add(HandedIn.unreadable(file.toString(), name, IoErrorText.of(broken)));
        }
      }
    }
    return found;
  }

  private static List<HandedIn> ofStudent(Path file, String name) throws IOException {
    if (!ScenarioLoader.isYaml(file)) {
      return new AnswerText(file.toString(), text(file)).ofStudent(name);
    }
    var downloaded = new ScenarioLink(text(file), Optional.empty(), Optional.empty());
    return List.of(new HandedIn(file.toString(), name, () -> downloaded));
  }

  private static String text(Path file) throws IOException {
    return FileLimit.SCENARIO.readText(file);
  }
}
