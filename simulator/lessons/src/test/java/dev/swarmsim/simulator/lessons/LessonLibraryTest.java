package dev.swarmsim.simulator.lessons;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.LessonRehearsal;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class LessonLibraryTest {
  static Stream<Arguments> lessonsAndSeeds() {
    int seeds = Integer.getInteger("swarmsim.lesson-seeds", 1);
    return Course.names().stream()
        .flatMap(
            name -> IntStream.range(42, 42 + seeds).mapToObj(seed -> Arguments.of(name, seed)));
  }

  @ParameterizedTest
  @MethodSource("lessonsAndSeeds")
  @Tag("slow")
  void simulationConfirmsEverySolution(String name, long seed) {
    Lesson lesson = LessonLibrary.script(name, ScenarioRunner.reader()).orElseThrow();

    assertEquals(name, lesson.name());
    var rehearsal = new LessonRehearsal(lesson, seed, () -> false);
    assertEquals(List.of(), rehearsal.check(), name + " with seed " + seed);
  }

  @Test
  void everyGuessHasAReplyUnlessItIsAlwaysRight() {
    for (Lesson lesson : LessonLibrary.scripts(ScenarioRunner.reader())) {
      for (LessonStep step : lesson.steps()) {
        long tested = step.options().stream().filter(LessonStep.Option::hasTest).count();
        assertEquals(
            List.of(),
            step.options().stream()
                .filter(option -> option.reply().isEmpty() && (tested > 1 || !option.hasTest()))
                .map(LessonStep.Option::text)
                .toList(),
            lesson.name());
      }
    }
  }

  @Test
  void noLessonFavoursOnePlaceForTheRightAnswer() {
    for (Lesson lesson : LessonLibrary.scripts(ScenarioRunner.reader())) {
      List<Place> places = placesOfRightAnswers(lesson);
      for (Place place : Place.values()) {
        String message = lesson.name() + ": " + places;
        assertTrue(Collections.frequency(places, place) <= (places.size() + 1) / 2, message);
        assertEquals(
            -1, Collections.indexOfSubList(places, Collections.nCopies(3, place)), message);
      }
    }
  }

  @Test
  void eachPlaceHasAQuarterOfTheCoursesRightAnswers() {
    var places = new ArrayList<Place>();
    LessonLibrary.scripts(ScenarioRunner.reader())
        .forEach(lesson -> places.addAll(placesOfRightAnswers(lesson)));

    for (Place place : Place.values()) {
      assertTrue(Collections.frequency(places, place) * 4 >= places.size(), place + ": " + places);
    }
  }

  private enum Place {
    FIRST,
    BETWEEN,
    LAST
  }

  /** Leaves out the questions at which several options can be right, depending on the run. */
  private static List<Place> placesOfRightAnswers(Lesson lesson) {
    var places = new ArrayList<Place>();
    for (LessonStep step : lesson.steps()) {
      List<LessonStep.Option> tested =
          step.options().stream().filter(LessonStep.Option::hasTest).toList();
      if (tested.size() == 1) {
        int index = step.options().indexOf(tested.getFirst());
        int last = step.options().size() - 1;
        places.add(index == 0 ? Place.FIRST : index == last ? Place.LAST : Place.BETWEEN);
      }
    }
    return places;
  }

  /** The best score is within reach, and needs every decision to be right. */
  @ParameterizedTest
  @CsvSource({"keep-the-shop-up, 42, 10", "break-it, 42, 2"})
  @Tag("slow")
  void challengeHasOneSolution(String name, long seed, int maxPoints) {
    var rehearsal =
        new LessonRehearsal(
            LessonLibrary.script(name, ScenarioRunner.reader()).orElseThrow(), seed, () -> false);
    var scores = new LinkedHashMap<List<Integer>, Integer>();

    for (List<Integer> path : rehearsal.paths()) {
      rehearsal.play(
          path,
          0,
          new LessonRehearsal.Listener() {
            @Override
            public void decided(LessonPlay play, DiagramRecorder drawing) {
              scores.put(path, play.points());
            }
          });
    }

    assertEquals(1, Collections.frequency(scores.values(), maxPoints), scores.toString());
  }

  @Test
  @Tag("slow")
  void drawingHasNoTraceOfAHiddenFault() {
    Lesson lesson =
        LessonLibrary.script("visitors-time-out", ScenarioRunner.reader()).orElseThrow();
    var rehearsal = new LessonRehearsal(lesson, 42, () -> false);
    var drawings = new ArrayList<String>();
    rehearsal.play(
        rehearsal.paths().getFirst(),
        0,
        new LessonRehearsal.Listener() {
          @Override
          public void decided(LessonPlay play, DiagramRecorder drawing) {
            drawings.add(drawing.json());
          }
        });
    assertEquals(
        List.of(false, false, false, true),
        drawings.stream().map(json -> json.contains("port 4789")).toList());
  }

  @Test
  void everyLessonFileIsListed() throws IOException {
    try (Stream<Path> files =
        Files.list(Path.of("src/main/resources/dev/swarmsim/simulator/lessons"))) {
      assertEquals(
          Course.names().stream().map(name -> name + ".yaml").sorted().toList(),
          files
              .filter(Files::isRegularFile)
              .map(file -> file.getFileName().toString())
              .sorted()
              .toList());
    }
  }
}
