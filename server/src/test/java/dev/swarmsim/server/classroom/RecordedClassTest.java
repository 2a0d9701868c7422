package dev.swarmsim.server.classroom;

import static dev.swarmsim.server.classroom.TestClass.lesson;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A class that release 078c7a8 stored continues. The README beside it says what happened in it. */
class RecordedClassTest {
  private static final Path RECORDED = Path.of("src/test/resources/recorded/class-078c7a8");

  @TempDir private Path directory;
  private TestClass room;
  private ClassClient ada;
  private ClassClient bo;

  @BeforeEach
  void openACopy() throws Exception {
    Path stored = RECORDED.resolve("class");
    Path copy = directory.resolve("class");
    try (Stream<Path> files = Files.walk(stored)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(stored.relativize(file)));
      }
    }
    room = TestClass.open(3, ClassStore.open(copy));
    ada = browser(1, "957704fa45357b8d431c723b3c6a6a35");
    bo = browser(2, "ac574461534767f79cdcd7c1788d22e9");
  }

  private ClassClient browser(int seat, String token) {
    return new ClassClient(
        URI.create(room.server().joinUrls().getFirst()).resolve("seat/" + seat + "/"),
        "seat-053fe986=" + token);
  }

  @AfterEach
  void close() {
    room.close();
  }

  @Test
  void teacherHasTheSameLinkCodeAndResults() throws Exception {
    assertEquals("/860b332915848bfab912839b9c349fa2/", room.teacher().base().getPath());
    assertEquals("9KCX-TPCF", room.server().joinCode());
    assertEquals(
        Files.readString(RECORDED.resolve("results.csv")),
        room.teacher().get("results.csv").body());
    assertEquals(true, room.question(0).get("revealed"));
    assertEquals(1L, room.question(0).get("answer"));
    assertEquals(false, room.question(1).get("revealed"));
  }

  @Test
  void studentsHaveTheirSwarmsProgressAndBranches() {
    assertEquals(2L, lesson(ada).get("number"));
    assertEquals(1L, lesson(ada).get("rightGuesses"));
    assertEquals(List.of("m2"), crashed(ada));

    assertEquals("task", lesson(bo).get("phase"));
    assertEquals(0L, lesson(bo).get("guessed"));
    assertEquals(List.of("node:w1"), ((Map<?, ?>) lesson(bo).get("mistake")).get("targets"));
    assertEquals(List.of("w1"), crashed(bo));
    assertEquals("quorum-loss", ClassClient.json(bo.get("lesson?branch=2")).get("name"));
    assertTrue(bo.get("nodes?branch=2").body().contains("web.6"));
  }

  private static List<String> crashed(ClassClient seat) {
    return seat.get("nodes")
        .body()
        .lines()
        .filter(line -> line.contains(" down"))
        .map(line -> line.substring(0, line.indexOf(' ')))
        .toList();
  }

  @Test
  void freedSeatStaysFree() {
    assertEquals(2, room.server().takenSeats());
    assertEquals(403, browser(3, "49d913865b7570dbc63b48e288e0f346").get("nodes").statusCode());
  }

  @Test
  void heldGuessIsPlayedWhenTheTeacherContinues() {
    assertEquals(0L, lesson(ada).get("held"));
    assertEquals(423, ada.post("resume", "").statusCode());

    room.teacher().post("resume", "");
    room.teacher().post("reveal?step=2", "");
    lesson(ada); // The next request of the page sends the guess.
    ada.post("skip?for=2s", "");

    assertEquals(2L, lesson(ada).get("rightGuesses"));
  }
}
