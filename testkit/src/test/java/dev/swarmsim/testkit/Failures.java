package dev.swarmsim.testkit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.function.Executable;

/** Reads what the testkit reports: messages and scenario files. */
final class Failures {
  private static final Pattern FILE = Pattern.compile("scenario: (.*\\.yaml)");

  private Failures() {}

  static String message(Executable test) {
    return assertThrows(AssertionError.class, test).getMessage();
  }

  static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), text);
  }

  static Path file(String message) {
    Matcher file = FILE.matcher(message);
    assertTrue(file.find(), message);
    return Path.of(file.group(1));
  }

  /** Asserts that a message names a scenario that fails, and returns that. */
  static ScenarioSpec assertReproduces(String message) {
    assertContains("it fails in the same way", message);
    ScenarioSpec scenario = ScenarioTests.read(file(message));
    assertThrows(
        AssertionError.class, () -> ScenarioTests.assertHolds(scenario, RunOptions.DEFAULT));
    return scenario;
  }
}
