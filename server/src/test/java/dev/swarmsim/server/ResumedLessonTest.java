package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.journal.SessionJournal;
import dev.swarmsim.server.lesson.LessonSessions;
import dev.swarmsim.server.session.RestoreResult;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.lessons.LessonReader;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.LessonPlay.Phase;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A resumed lesson is where the learner left it. Another start time of the image stands for a build
 * with other timings.
 */
class ResumedLessonTest {
  private static final String LESSON =
      """
      lesson: 1
      name: growing
      title: A service grows
      about: Each step waits for containers.
      cluster: {managers: 1, workers: 1}
      setup:
        - {on: m1, docker: service create --detach --name web shop}
        - until: running(web) == 1
      steps:
        - title: Two
          choose:
            - {text: Two, do: {on: m1, docker: service scale --detach web=2}}
            - {text: Three, do: {on: m1, docker: service scale --detach web=3}}
          then:
            - until: running(web) >= 2
        - title: Four
          task: Scale web to four.
          do: {on: m1, docker: service scale --detach web=4}
          goal: running(web) == 4
        - title: The end
          ask: Do four tasks run?
          options:
            - {text: "Yes", if: running(web) == 4}
            - "No"
          then:
            - wait: 1s
      remember: [A service can grow.]
      """;

  @TempDir private Path directory;
  private SessionWorld world;
  private SessionJournal journal;
  private int sessions;

  @AfterEach
  void close() throws Exception {
    journal.close();
    world.live().close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1s", "12s", "3m"})
  void everyAcknowledgedMoveIsKept(String start) throws Exception {
    reachTheTask();
    move("do");
    await(Phase.RESULT);
    reachTheLastResult();

    RestoreResult result = resume(start);

    assertAtTheLastStep();
    assertEquals(List.of(), result.differingResponses());
  }

  @Test
  void nextStepWaitsForTheGoalOfTheLearnersOwnCommand() throws Exception {
    reachTheTask();
    type("service scale --detach web=4");
    await(Phase.RESULT);
    reachTheLastResult();

    RestoreResult result = resume("1m");

    assertAtTheLastStep();
    assertEquals(List.of(), result.differingResponses());
    assertTrue(resume("1m").same(), "the new journal has the moves at their new times");
  }

  @Test
  void laterInputKeepsItsDistanceFromADelayedMove() throws Exception {
    reachTheTask();
    type("service scale --detach web=4");
    await(Phase.RESULT);
    reachTheLastResult();
    type("service create --detach --name late nginx");
    type("service scale --detach late=2");
    world.cluster().runFor(20 * Times.SECOND);

    resume("3m");

    assertEquals(2, world.cluster().facts().running(Optional.of("late"), Optional.empty()));
  }

  @Test
  void solutionRunsIfTheLearnersCommandsNoLongerReachTheGoal() throws Exception {
    reachTheTask();
    // The journal lacks this command, as if it had no effect in the next build.
    var _ = world.cluster().commands().terminal().run("m1", "docker service scale -d web=4");
    await(Phase.RESULT);
    reachTheLastResult();

    RestoreResult result = resume("10s");

    assertAtTheLastStep();
    assertTrue(
        result.differingResponses().getFirst().contains("no longer reach the goal of step 2"),
        result.toString());
    assertTrue(resume("10s").same(), "the new journal has the solution");
  }

  @Test
  void solutionIsLeftOutIfItsGoalIsAlreadyReached() throws Exception {
    reachTheTask();
    type("service scale --detach web=4");
    move("do");
    await(Phase.RESULT);
    reachTheLastResult();

    RestoreResult result = resume("1s");

    assertAtTheLastStep();
    assertEquals(List.of(), result.differingResponses());
  }

  @Test
  void moveThatCameTooEarlyStaysRejected() throws Exception {
    begin();
    move("choose");
    world.cluster().runFor(8 * Times.SECOND);
    assertEquals(409, send("/lesson/next", "").join().status());

    resume("1s");

    assertEquals(1, play().stepNumber());
  }

  private void begin() throws Exception {
    open("10s");
    LessonSessions.begin(world, LessonReader.read("growing", LESSON, ServedSwarm.reader()));
  }

  private void reachTheTask() throws Exception {
    begin();
    move("choose");
    await(Phase.RESULT);
    move("next");
  }

  private void reachTheLastResult() {
    move("next");
    move("guess");
    await(Phase.RESULT);
  }

  private void assertAtTheLastStep() {
    assertEquals(3, play().stepNumber());
    assertEquals(OptionalInt.of(0), play().guessed());
    assertEquals(1, play().rightGuesses());
  }

  private LessonPlay play() {
    return world.live().lesson().orElseThrow();
  }

  private void await(Phase phase) {
    for (int seconds = 0; seconds < 60 && play().phase() != phase; seconds++) {
      world.cluster().runFor(Times.SECOND);
    }
  }

  private void move(String name) {
    assertEquals(200, send("/lesson/" + name, "").join().status(), name);
  }

  private void type(String command) {
    var _ = send("/docker", command);
    world.cluster().runFor(6 * Times.SECOND);
  }

  private CompletableFuture<HttpResponse> send(String path, String body) {
    world.cluster().runFor(0);
    Map<String, List<String>> query = Map.of("on", List.of("m1"), "n", List.of("0"));
    return world.endpoint("control").handle(new HttpRequest("POST", path, query, Map.of(), body));
  }

  private RestoreResult resume(String start) throws Exception {
    world.pauseBeforeStart();
    close();
    Path past = file();
    open(start);
    return world.restore(JournalReader.read(past), Long.MAX_VALUE, () -> false);
  }

  private Path file() {
    return directory.resolve(sessions + ".jsonl");
  }

  private void open(String start) throws Exception {
    String text =
        "{scenario: 1, name: growing, cluster: {managers: 1, workers: 1}, images: {shop: {start: %s}}}"
            .formatted(start);
    ScenarioSpec scenario = ServedSwarm.reader().read("growing", text);
    var header = new SessionHeader(1, 3600 * Times.SECOND, 0, false, ServedSwarm.BUILD, text);
    sessions++;
    journal = SessionJournal.begin(file(), header, Long.MAX_VALUE);
    world =
        SessionWorld.open(
            header,
            scenario,
            RunOptions.DEFAULT.watchedBy(journal),
            EngineServer.handlers(scenario.cluster(), ServedSwarm.reader()),
            journal,
            true,
            new ThreadedHost());
  }
}
