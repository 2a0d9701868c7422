package dev.swarmsim.browser.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.lessons.Course;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonLibrary;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.LessonRehearsal;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WorkerSessionTest {
  private PageStandIn page;

  @BeforeEach
  void open() throws ScenarioException {
    page = new PageStandIn();
  }

  @Test
  void theWorldFollowsTheRealClockAtItsSpeed() {
    long before = (Long) page.state("end");
    page.send("POST speed?to=10");
    page.passMillis(2_000);
    assertEquals(20_000_000, (Long) page.state("end") - before);
  }

  @Test
  void aPollOfAPausedWorldEndsAfterItsWait() {
    page.send("POST pause");
    var poll = page.start("GET stage?wait=500&after=" + page.state("last"), "");
    page.passMillis(499);
    assertFalse(poll.isDone());
    page.passMillis(1);
    assertEquals(200, poll.resultNow().status());
  }

  @Test
  void aBranchHasThePastOfItsParent() {
    page.send("POST step", "crash leader");
    page.send("POST skip?until=30s");
    Object hash = page.state("hash");
    page.send("POST skip?for=20s");
    page.open("POST branches?at=30s", "");
    assertEquals(hash, page.state("hash"));
  }

  @Test
  void whatNeedsTheInstalledProgramSaysSo() {
    for (var response :
        List.of(
            page.send("POST step", "lose-response POST /services/create"),
            page.send(
                "POST scenario",
                "{scenario: 1, name: big, cluster: {managers: 3, workers: 498}}"))) {
      assertEquals(400, response.status());
      assertTrue(response.text().contains("installed program"), response.text());
    }
  }

  @Test
  void aFailedCheckIsReportedAtItsLine() {
    Map<?, ?> verdict =
        page.send(
                "POST verdict",
                """
                scenario: 1
                name: wrong
                cluster: {managers: 3}
                expect:
                  at: [{time: 30s, that: leader == none}]
                """)
            .json();
    assertEquals(false, verdict.get("held"));
    assertEquals(5L, ((Map<?, ?>) ((List<?>) verdict.get("remarks")).getFirst()).get("line"));
  }

  @Test
  void aMoveThatDoesNotFitTheLessonStartsNoBranch() {
    for (String moves : List.of("guess:99", "begin", "next,next,next,next")) {
      assertEquals(400, page.send("POST lessons?name=quorum-loss&moves=" + moves).status(), moves);
    }
    assertEquals(1, ((List<?>) page.state("branches")).size());
  }

  static List<String> lessons() {
    return "all".equals(System.getProperty("browser.compare"))
        ? Course.names()
        : List.of("first-minute", "quorum-loss", "bad-rollout-in-both");
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void aResumedLessonHasTheClusterOfItsRecordingAndCanGoBack(String name) {
    Lesson lesson = LessonLibrary.script(name, ScenarioRunner.reader()).orElseThrow();
    var rehearsal = new LessonRehearsal(lesson, lesson.scenario().seed(), () -> false);
    var moves = new ArrayList<String>();
    var hashes = new ArrayList<String>();
    rehearsal.play(
        rehearsal.paths().getLast(),
        0,
        new LessonRehearsal.Listener() {
          @Override
          public void decided(LessonPlay play, DiagramRecorder drawing) {
            play.chosen().ifPresent(index -> moves.add("choose:" + index));
            if (!play.step().options().isEmpty()) {
              moves.add("guess:0");
            }
            play.step().task().ifPresent(_ -> moves.add("do"));
            moves.add("next");
            play.stage().runFor(0);
            hashes.add(play.stage().traceHash());
          }
        });

    page.open("POST lessons?name=" + name + "&moves=" + String.join(",", moves), "");

    assertEquals(hashes.getLast(), page.state("hash"));
    assertEquals("end", page.send("GET lesson").json().get("phase"));
    page.open("POST lesson/back", "");
  }
}
