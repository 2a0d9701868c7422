package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The scenario files of this module. */
final class ShippedScenarios {
  private ShippedScenarios() {}

  /** Returns the files in name order. Tests run in the module's directory. */
  static List<Path> files() {
    try (Stream<Path> files = Files.list(Path.of("").toAbsolutePath())) {
      List<Path> found = files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
      assertFalse(found.isEmpty(), "no scenario in the working directory");
      return found;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
