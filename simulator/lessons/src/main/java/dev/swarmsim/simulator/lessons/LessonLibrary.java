package dev.swarmsim.simulator.lessons;

import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Reads the shipped lessons, which the {@link Course} lists. */
public final class LessonLibrary {
  private LessonLibrary() {}

  /** Returns the names of the numbered lessons about Swarm, in teaching order. */
  public static List<String> names() {
    return Course.ofSwarm();
  }

  /** Reads all lessons of the course, in teaching order. */
  public static List<Lesson> scripts(ScenarioReader reader) {
    return Course.names().stream().map(name -> script(name, reader).orElseThrow()).toList();
  }

  /** Reads a lesson of the course; empty if there is none of that name. */
  public static Optional<Lesson> script(String name, ScenarioReader reader) {
    if (!Course.names().contains(name)) {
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
