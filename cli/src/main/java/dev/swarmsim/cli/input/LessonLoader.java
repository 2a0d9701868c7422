package dev.swarmsim.cli.input;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.lesson.Lesson;
import dev.swarmsim.simulator.lesson.LessonLibrary;
import dev.swarmsim.simulator.lesson.LessonReader;
import dev.swarmsim.simulator.scenario.ScenarioDocument;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import dev.swarmsim.simulator.text.Suggestions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds a shipped lesson by its name, or reads a lesson file. */
public final class LessonLoader {
  private LessonLoader() {}

  /**
   * @throws UserErrorException if there is no such lesson or file
   * @throws ScenarioException if the file is not a valid lesson
   */
  public static Lesson load(String nameOrFile, ScenarioReader reader) throws ScenarioException {
    Optional<Lesson> shipped = LessonLibrary.named(nameOrFile, reader);
    if (shipped.isPresent()) {
      return shipped.get();
    }
    Path file = Path.of(nameOrFile);
    if (!Files.exists(file)) {
      throw nameOrFile.matches("[^./\\\\]*") ? unknown(nameOrFile) : ScenarioLoader.missing(file);
    }
    try {
      return LessonReader.read(nameOrFile, ScenarioDocument.text(file), reader);
    } catch (IOException unreadable) {
      throw new UserErrorException(
          ExitCode.INVALID_SCENARIO, "cannot read \"" + file + "\": " + IoErrorText.of(unreadable));
    }
  }

  /** Returns a line with the name and title of each shipped lesson. */
  public static List<String> listing(ScenarioReader reader) {
    return LessonLibrary.all(reader).stream()
        .map(lesson -> "%-23s %s".formatted(lesson.name(), lesson.title()))
        .toList();
  }

  private static UserErrorException unknown(String name) {
    String hint =
        Suggestions.nearest(name, LessonLibrary.names())
            .map(meant -> "did you mean: " + meant)
            .orElse("available: " + String.join(", ", LessonLibrary.names()));
    return new UserErrorException(ExitCode.USAGE, "unknown lesson \"" + name + "\"\n  " + hint);
  }
}
