package dev.swarmsim.simulator.lesson;

import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The shipped lessons. Each is a resource {@code NAME.yaml} and an entry of {@link #names}. */
public final class LessonLibrary {
  private static final List<String> NAMES =
      List.of(
          "one-manager",
          "leader-election",
          "quorum-loss",
          "crash-any-managers",
          "four-managers",
          "half-is-not-a-majority",
          "five-in-zones",
          "network-partition",
          "force-new-cluster",
          "random-timeouts",
          "one-commit",
          "more-managers",
          "lost-worker",
          "services-and-stacks",
          "bad-update",
          "commit-to-swarm");

  private LessonLibrary() {}

  /** Returns the names in teaching order. */
  public static List<String> names() {
    return NAMES;
  }

  /** Reads all shipped lessons, in teaching order. */
  public static List<Lesson> all(ScenarioReader reader) {
    return NAMES.stream().map(name -> named(name, reader).orElseThrow()).toList();
  }

  /** Reads a shipped lesson; empty if there is none of that name. */
  public static Optional<Lesson> named(String name, ScenarioReader reader) {
    if (!NAMES.contains(name)) {
      return Optional.empty();
    }
    String file = name + ".yaml";
    try (InputStream bytes = LessonLibrary.class.getResourceAsStream(file)) {
      return Optional.of(
          LessonReader.read(
              file, new String(bytes.readAllBytes(), StandardCharsets.UTF_8), reader));
    } catch (IOException | ScenarioException broken) {
      throw new IllegalStateException("cannot read the shipped lesson " + file, broken);
    }
  }
}
