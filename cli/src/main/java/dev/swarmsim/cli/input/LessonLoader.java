package dev.swarmsim.cli.input;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.lessons.Course;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonLibrary;
import dev.swarmsim.simulator.lessons.LessonReader;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue.Entry;
import dev.swarmsim.simulator.scenario.read.ScenarioDocument;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds a shipped lesson by its name or number, or reads a lesson file. */
public final class LessonLoader {
  private static final String LIST_HINT = "\n  see: swarmsim list lessons";

  private LessonLoader() {}

  /**
   * Returns a lesson by its name, its number or its file.
   *
   * @throws UserErrorException if there is no such lesson or file
   * @throws ScenarioException if the file is not a valid lesson
   */
  public static Lesson load(String nameOrFile, ScenarioReader reader) throws ScenarioException {
    Optional<Lesson> shipped = LessonLibrary.script(nameOrFile, reader);
    if (shipped.isPresent()) {
      return shipped.get();
    }
    Path file = Path.of(nameOrFile);
    if (!Files.exists(file)) {
      if (nameOrFile.matches("[0-9]{1,9}")) {
        return load(numbered(Integer.parseInt(nameOrFile)), reader);
      }
      throw nameOrFile.matches("[^./\\\\]*") ? unknown(nameOrFile) : ScenarioLoader.missing(file);
    }
    try {
      return LessonReader.read(nameOrFile, ScenarioDocument.text(file), reader);
    } catch (IOException unreadable) {
      throw new UserErrorException(
          ExitCode.INVALID_SCENARIO, "cannot read \"" + file + "\": " + IoErrorText.of(unreadable));
    }
  }

  /** Returns the name of each shipped lesson, with its number and title. */
  public static List<Entry> entries(ScenarioReader reader) {
    var entries = new ArrayList<Entry>();
    for (Lesson lesson : LessonLibrary.scripts(reader)) {
      int number = Course.numbered().indexOf(lesson.name()) + 1;
      entries.add(
          new Entry(lesson.name(), "%2s  %s".formatted(number > 0 ? number : "", lesson.title())));
    }
    return entries;
  }

  /** Returns a line for each of the {@link #entries}. */
  public static List<String> listing(ScenarioReader reader) {
    return entries(reader).stream()
        .map(entry -> "%-23s %s".formatted(entry.name(), entry.description()))
        .toList();
  }

  private static String numbered(int number) {
    List<String> names = Course.numbered();
    if (number < 1 || number > names.size()) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "there is no lesson %s; the numbers are 1 to %s%s"
              .formatted(number, names.size(), LIST_HINT));
    }
    return names.get(number - 1);
  }

  private static UserErrorException unknown(String name) {
    if (BuiltInScenarios.text(name).isPresent()) {
      return new UserErrorException(
          ExitCode.USAGE,
          "\"%1$s\" is a scenario, not a lesson\n  run it with: swarmsim run %1$s".formatted(name));
    }
    return new UserErrorException(
        ExitCode.USAGE,
        "unknown lesson \""
            + name
            + "\""
            + SimilarNames.hint(name, Course.names()).orElse(LIST_HINT));
  }
}
