package dev.swarmsim.browser.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.lessons.Course;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ExerciseOnPageTest {
  private final PageStandIn page = new PageStandIn();

  ExerciseOnPageTest() throws ScenarioException {}

  static Stream<Arguments> exercises() {
    return Course.exercises().stream().map(name -> Arguments.of(name, 1));
  }

  private ScenarioSpec open(String name) throws IOException, ScenarioException {
    String text = Files.readString(Path.of("../scenarios", name + ".yaml"));
    page.open("POST scenario", text);
    return ScenarioRunner.reader().read(name, text);
  }

  @ParameterizedTest
  @MethodSource("exercises")
  void theTeacherGetsTheVeryRunThatTheStudentSaw(String name, long seed) throws Exception {
    var pace = new Random(seed);
    for (Exercise.Line line : open(name).exercise().orElseThrow().solution()) {
      page.passMillis(pace.nextInt(2_000));
      page.start("POST shell?on=" + line.machine(), "dockr ps; echo )").join();
      var running = page.start("POST shell?on=" + line.machine(), line.text());
      while (!running.isDone()) {
        page.passMillis(pace.nextInt(3_000));
      }
    }
    assertEquals(false, page.send("GET task").json().get("solved"));
    page.send("POST skip?for=4m");
    assertEquals(true, page.send("GET task").json().get("solved"));

    Map<?, ?> link = page.send("GET link?by=A&hints=2").json();
    String text = (String) link.get("scenario");
    ScenarioRun run =
        ScenarioRun.open(ScenarioRunner.reader().read(name, text), RunOptions.DEFAULT);
    while (run.step()) {
      // It ends when the answer is handed in.
    }
    var receiver = new PageStandIn();
    receiver.open("POST scenario?paused=true", text);
    receiver.send("POST skip?until=" + link.get("at") + "us");

    assertEquals(link.get("hash"), run.stage().traceHash());
    assertTrue(run.end().held());
    assertEquals(link.get("hash"), receiver.state("hash"));
    assertEquals(true, receiver.send("GET task").json().get("solved"));
    assertTrue(receiver.send("GET stage").text().contains("dockr ps"));
    assertFalse(text.contains("solution"), text);
  }

  @Test
  void nothingThatThePageReceivesHasAHiddenCause() throws Exception {
    open("repair-k8s-after-an-edit");

    for (String route : List.of("task", "stage", "state", "explain?what=etcd", "reasons?of=x")) {
      String text = page.send("GET " + route).text();
      assertFalse(text.contains("2397") || text.contains("adress"), route + ": " + text);
    }
  }

  @Test
  void inputThatAnAnswerCouldNotHoldIsRefused() throws Exception {
    open("repair-lost-managers");

    assertEquals(400, page.send("POST step", "{restart: m2}").status());
    assertEquals(400, page.send("POST docker", "swarm init --force-new-cluster").status());
  }

  @Test
  void aBranchFromThePastHasOnlyTheEarlierLines() throws Exception {
    open("repair-lost-managers");
    page.send("POST shell", "echo first");
    page.send("POST skip?until=70s");
    page.send("POST shell", "echo second");
    page.open("POST branches?at=65s", "");

    String text = (String) page.send("GET link").json().get("scenario");

    assertTrue(text.contains("echo first") && !text.contains("echo second"), text);
  }

  @Test
  void aScenarioKeepsItsQuestionThroughShare() {
    page.open(
        "POST scenario?paused=true",
        """
        scenario: 1
        name: homework
        about: m2 and m3 are gone for good.
        cluster: {managers: 3}
        steps:
          - {at: 1s, on: m1, docker: node ls, shows: m3}
          - {at: 2s, id: loss, crash: [m2, m3]}
          - {at: 2s, explain: elections, shows: m1}
          - {at: 90s, on: m1, docker: service ls, lacks: web}
        expect: {eventually: [{after: loss, within: 1m, that: "writable and not up(m2)"}]}
        """);
    page.send("POST skip?until=3s");
    page.send("POST step", "{restart: m2}");
    page.send("POST skip?until=5s");

    String text = (String) page.send("GET link?at=5s").json().get("scenario");
    page.send("POST skip?until=2m");

    Stream.of(
            "name: homework",
            "gone for good",
            "shows: m3",
            "shows: m1",
            "lacks: web",
            "restart: m2")
        .forEach(part -> assertTrue(text.contains(part), part + " in " + text));
    assertFalse(text.contains("left out"), text);
    assertEquals("failed", page.send("POST verdict", text).json().get("verdict"));
    assertTrue(page.send("GET task").text().contains("\"state\":\"lost\""));
  }
}
