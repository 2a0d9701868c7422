package dev.swarmsim.simulator.lesson;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.lesson.play.LessonRehearsal;
import dev.swarmsim.simulator.run.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class LessonLibraryTest {
  static Stream<Arguments> lessonsAndSeeds() {
    int seeds = Integer.getInteger("swarmsim.lesson-seeds", 1);
    return LessonLibrary.names().stream()
        .flatMap(
            name -> IntStream.range(42, 42 + seeds).mapToObj(seed -> Arguments.of(name, seed)));
  }

  @ParameterizedTest
  @MethodSource("lessonsAndSeeds")
  @Tag("slow")
  void simulationConfirmsEverySolution(String name, long seed) {
    Lesson lesson = LessonLibrary.named(name, ScenarioRunner.reader()).orElseThrow();

    assertEquals(name, lesson.name());
    assertEquals(
        List.of(),
        new LessonRehearsal(lesson, seed, () -> false).check(),
        name + " with seed " + seed);
  }

  @Test
  void everyLessonFileIsListed() throws IOException {
    try (Stream<Path> files =
        Files.list(Path.of("src/main/resources/dev/swarmsim/simulator/lesson"))) {
      assertEquals(
          LessonLibrary.names().stream().map(name -> name + ".yaml").sorted().toList(),
          files
              .filter(Files::isRegularFile)
              .map(file -> file.getFileName().toString())
              .sorted()
              .toList());
    }
  }
}
