package dev.swarmsim.server.classroom;

import static dev.swarmsim.server.classroom.TestClass.finishFirstStep;
import static dev.swarmsim.server.classroom.TestClass.lesson;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.stored.Checksum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A class with a directory, across restarts. {@code ServeSeatsKilledTest} kills its process. */
class StoredClassTest {
  @TempDir Path directory;
  private TestClass room;
  private ClassClient ada;

  @BeforeEach
  void open() throws Exception {
    room = TestClass.open(3, ClassStore.open(directory));
    ada = room.join("Ada \"\u00C5\"");
  }

  @AfterEach
  void close() {
    room.close();
  }

  private void restart() throws Exception {
    room.close();
    room = TestClass.open(3, ClassStore.open(directory));
    ada = room.again(ada);
  }

  private Object hash(int branch) {
    return ClassClient.json(ada.get("stage?branch=" + branch)).get("hash");
  }

  @Test
  void codesSeatsSwarmsProgressAndGuessesSurviveTwoRestarts() throws Exception {
    room.teacher().post("code", "");
    ada.post("lesson/guess?n=0", "");
    finishFirstStep(ada);
    ada.post("skip?for=20s", "");
    room.teacher().post("reveal?step=1", "");
    List<Object> before = state();

    restart();
    assertEquals(before, state());
    restart();
    assertEquals(before, state());
    room.teacher().get("seat/0/nodes");
    assertEquals(2, swarmDirectories(), "the teacher's and Ada's");
  }

  @Test
  void changedLessonBeginsARoundAndTheResultsKeepTheEarlierOne() throws Exception {
    ada.post("lesson/guess?n=0", "");
    finishFirstStep(ada);
    List<String> earlier = room.results();
    room.close();

    room =
        TestClass.open(
            3, ClassStore.open(directory), TestClass.LESSON.replace("First", "Reworded"));
    ada = room.again(ada);

    assertTrue(room.server().lessonChanged());
    assertEquals(2L, room.overview().get("round"));
    assertEquals("First", lesson(ada).get("title"));
    assertEquals(earlier, room.results());

    room.teacher().post("start?id=lesson:two-crashes", "");

    assertEquals("Reworded", lesson(ada).get("title"));
    assertEquals(earlier, room.results());
  }

  private List<Object> state() {
    return List.of(
        room.server().joinCode(),
        room.teacher().base().getPath(),
        hash(1),
        lesson(ada),
        room.question(0),
        room.results());
  }

  @Test
  void branchesKeepTheirIdsAndClosedOnesStayClosed() throws Exception {
    ada.post("skip?for=2s", "");
    ada.post("branches?at=1s", "");
    ada.post("lessons?name=quorum-loss", "");
    ClassClient.send(ada.request("branches?branch=2").DELETE()).join();
    ada.post("step?branch=3", "{crash: w4}");
    ada.post("skip?for=5s&branch=3", "");
    List<Object> before = List.of(ada.get("branches").body(), hash(3));

    restart();

    assertEquals(before, List.of(ada.get("branches").body(), hash(3)));
    assertEquals(404, ada.get("stage?branch=2").statusCode());
  }

  @Test
  void retriedStepSurvivesAndCanBeRetriedAgain() throws Exception {
    ada.post("lesson/guess?n=0", "");
    finishFirstStep(ada);
    ada.post("lesson/retry", "");
    ada.post("lesson/guess?n=0&branch=2", "");
    ada.post("lesson/retry?branch=2", "");
    ada.post("lesson/guess?n=1&branch=2", "");
    String before = ada.get("lesson?branch=2").body();

    restart();

    assertEquals(before, ada.get("lesson?branch=2").body());
    assertEquals(200, ada.post("lesson/retry?branch=2", "").statusCode());
    assertEquals("guess", ClassClient.json(ada.get("lesson?branch=2")).get("phase"));
    assertTrue(room.results().getFirst().endsWith("\"Yes\",0"));
  }

  @Test
  void heldGuessAndPauseLastUntilTheTeacherEndsThem() throws Exception {
    room.teacher().post("hold", "");
    ada.post("lesson/guess?n=1", "");
    room.teacher().post("pause", "");

    restart();

    assertEquals(1L, lesson(ada).get("held"));
    assertEquals(423, ada.post("resume", "").statusCode());
    room.teacher().post("resume", "");
    room.teacher().post("reveal?step=1", "");
    assertEquals("task", lesson(ada).get("phase"));
    assertEquals("1.0", ClassClient.json(ada.get("stage")).get("speed"));
  }

  @Test
  void teachersCopyRemainsTheStartOfLateStudents() throws Exception {
    room.teacher().post("seat/0/step", "{crash: w1}");
    room.teacher().post("seat/0/skip?for=3s", "");
    room.teacher().post("copy", "");
    Object copied = hash(1);

    restart();

    assertEquals(copied, hash(1));
    assertEquals(copied, ClassClient.json(room.join("Bo").get("stage")).get("hash"));
  }

  @Test
  void freedSeatLeavesNoNameAndNoSwarm() throws Exception {
    ada.post("lesson/guess?n=0", "");
    room.teacher().post("free?seat=1", "");

    restart();

    assertEquals(403, ada.get("nodes").statusCode());
    assertFalse(Files.readString(directory.resolve("class.jsonl")).contains("Ada"));
    room.teacher().get("seat/0/nodes");
    assertEquals(1, swarmDirectories());
  }

  @Test
  void lastLineThatAKillCutOffIsDropped() throws Exception {
    room.close();
    Files.writeString(
        directory.resolve("class.jsonl"), "{\"key\":\"seat 2\",\"val", StandardOpenOption.APPEND);

    restart();

    assertEquals(1, room.server().takenSeats());
  }

  @Test
  void damagedLineIsNamedAndTheFileIsLeftAlone() throws IOException {
    room.close();
    Path file = directory.resolve("class.jsonl");
    String damaged = Files.readString(file).replace("Ada", "Eve");
    Files.writeString(file, damaged);

    assertTrue(rejection(directory).matches(".*class.jsonl:\\d+: the line is damaged.*"));
    assertEquals(damaged, Files.readString(file));
  }

  @Test
  void unreadableJournalStopsOnlyItsSwarm() throws Exception {
    ada.post("lesson/guess?n=0", "");
    room.close();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path journal : files.filter(file -> file.endsWith("session.jsonl")).toList()) {
        Files.writeString(journal, "nonsense\n");
      }
    }

    restart();

    assertTrue(ada.get("nodes").body().contains("its stored journal cannot be read (line 1"));
    ada.get("");
    assertEquals("guess", lesson(ada).get("phase"));
    assertTrue(room.results().getFirst().contains("Yes"));
  }

  @Test
  void directoryInUseOrWithOtherContentsIsRejected(@TempDir Path other) throws IOException {
    assertTrue(rejection(directory).contains("is being served"));
    Files.writeString(other.resolve("notes.txt"), "");
    assertTrue(rejection(other).contains("has other files"));
    assertTrue(rejection(other.resolve("notes.txt")).contains("it is not a directory"));
    Files.writeString(
        other.resolve("class.jsonl"), Checksum.seal("{\"format\":\"swarmsim class 2\"}") + "\n");
    assertTrue(rejection(other).contains("not \"swarmsim class 2\""));
  }

  @Test
  void fewerSeatsThanAreTakenAreRejected() {
    room.join("Bo");
    room.close();

    var rejected =
        assertThrows(
            IllegalArgumentException.class, () -> TestClass.open(1, ClassStore.open(directory)));

    assertTrue(rejected.getMessage().contains("use --seats 2 or more"));
  }

  private static String rejection(Path directory) {
    return assertThrows(ClassStoreException.class, () -> ClassStore.open(directory)).getMessage();
  }

  private long swarmDirectories() throws IOException {
    try (Stream<Path> swarms = Files.list(directory.resolve("swarms"))) {
      return swarms.count();
    }
  }
}
