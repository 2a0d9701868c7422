package dev.swarmsim.server.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a class over HTTP. The real clock is stopped, so time passes only by skipping. */
class ClassroomTest {
  private static final String PRIVATE = "only-on-the-host";

  @TempDir Path directory;

  private final Map<Thread, Long> costs = new ConcurrentHashMap<>();
  private final List<Thread> measured = new ArrayList<>();
  private boolean heapShort;
  private ClassroomServer server;
  private ClassClient visitor;
  private ClassClient teacher;
  private ClassClient first;

  @BeforeEach
  void open() throws Exception {
    var probe =
        new ResourceProbe() {
          @Override
          public long cpuNanos(Thread thread) {
            measured.add(thread);
            return costs.getOrDefault(thread, 0L);
          }

          @Override
          public long allocatedBytes(Thread thread) {
            return costs.getOrDefault(thread, 0L);
          }

          @Override
          public boolean isHeapShort() {
            return heapShort;
          }
        };
    server =
        new ClassroomServer(
            2,
            List.of(start("three", 3), start("five", 5)),
            ScenarioRunner.reader(),
            ListenOptions.free(),
            ClassStore.none(),
            probe,
            () -> 0);
    visitor = ClassClient.at(server.joinUrls().getFirst());
    teacher = ClassClient.at(server.teacherUrl());
    first = join();
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void faultInOneSeatLeavesTheOtherAlone() {
    ClassClient second = join();

    first.post("step", "{crash: [m2, m3]}");

    assertContains("down", first.get("nodes").body());
    assertFalse(second.get("nodes").body().contains("down"));
  }

  @Test
  void joiningNeedsTheCurrentCodeInAnySpelling() {
    String old = server.joinCode();
    teacher.post("code", "");

    assertEquals(403, visitor.tryJoin(old, "").statusCode());
    assertEquals(403, visitor.tryJoin("", "").statusCode());
    assertEquals(400, visitor.post("join", "code=" + old).statusCode());
    assertEquals(400, visitor.tryJoin(server.joinCode(), "x".repeat(31)).statusCode());
    assertEquals(
        200,
        visitor
            .tryJoin(server.joinCode().toLowerCase(Locale.ROOT).replace('-', ' '), "")
            .statusCode());
    assertEquals(200, first.get("nodes").statusCode());
  }

  @Test
  void returningStudentGetsTheSameSeat() {
    assertEquals(Optional.of("seat/1/"), first.get("/").headers().firstValue("Location"));
    assertEquals(1L, ClassClient.json(first.post("/join", "")).get("seat"));
  }

  @Test
  void freedSeatIsClosedToItsFormerStudent() {
    join();
    assertEquals(409, visitor.tryJoin(server.joinCode(), "").statusCode());

    teacher.post("free?seat=1", "");

    assertEquals(first.base(), join().base());
    assertEquals(403, first.get("nodes").statusCode());
  }

  @Test
  void studentReachesNoOtherSeatAndNoTeacherRoute() {
    join();

    assertEquals(403, visitor.get("seat/1/nodes").statusCode());
    assertEquals(403, first.get("/seat/0/nodes").statusCode());
    assertEquals(403, first.post("/seat/2/step", "{crash: m1}").statusCode());
    assertEquals(404, first.get("%2e%2e/2/nodes").statusCode());
    assertEquals(404, first.get(teacher.base().getPath() + "class").statusCode());
    assertEquals(403, teacher.get("/" + "0".repeat(32) + "/class").statusCode());
    assertEquals(200, teacher.get("seat/2/nodes").statusCode());
  }

  @Test
  void pageOfAnotherSiteCannotChangeASeat() {
    var request =
        first
            .request("reset")
            .header("Origin", "http://other.test")
            .POST(HttpRequest.BodyPublishers.noBody());

    assertEquals(403, ClassClient.send(request).join().statusCode());
  }

  @Test
  void dockerReadsInlineFilesButNoneOfTheHost() throws IOException {
    Path stack =
        Files.writeString(
            directory.resolve("host.yml"), "services: {web: {image: " + PRIVATE + "}}");
    Path variables = Files.writeString(directory.resolve("host.env"), "A=" + PRIVATE);
    Files.writeString(directory.resolve("Dockerfile"), "FROM alpine");
    docker(first, "run -d --name box nginx");

    for (String line :
        List.of(
            "stack config -c host.yml",
            "stack deploy -c " + stack + " s",
            "secret create s " + stack,
            "config create c host.yml",
            "run --env-file " + variables + " alpine env",
            "service create -d --env-file host.env nginx",
            "build " + directory,
            "build .",
            "cp " + stack + " box:/tmp",
            "load -i " + stack)) {
      String result = docker(first, line);
      assertTrue(
          result.matches("(?s)\\{\"exit\":[1-9].*") && !result.contains(PRIVATE),
          line + ": " + result);
    }
    assertContains("image: nginx:unset", docker(first, "stack config -c inline.yml"));
  }

  @Test
  void dockerWritesNoFileOfTheHost() {
    Path file = directory.resolve("written");
    assertContains("\"exit\":0", docker(first, "run -d --name box nginx"));

    for (String line :
        List.of(
            "save -o FILE nginx",
            "export -o FILE box",
            "cp box:/etc/hostname FILE",
            "create --cidfile FILE nginx",
            "run -v " + directory + ":/host alpine touch /host/written")) {
      docker(first, line.replace("FILE", file.toString()));
      assertFalse(Files.exists(file), line);
    }
  }

  @Test
  void replicaLimitHoldsInEveryBranch() {
    assertContains("\"exit\":0", docker(first, "service create -d --name web --replicas 2 nginx"));
    assertContains("at most 200 replicas", docker(first, "service scale -d web=100000"));
    assertContains(
        "the other services have 2", docker(first, "service create -d --replicas 199 nginx"));
    assertEquals(200, first.post("branches?at=1s", "").statusCode());

    assertContains(
        "at most 200 replicas", docker(first, "service create -d --replicas 201 nginx", 2));
  }

  @Test
  void speedSkipAndRequestRateAreLimited() {
    assertContains("at most 100", first.post("speed?to=10000", "").body());
    assertContains("at most 600 s", first.post("skip?for=1h&seconds=x", "").body());
    assertContains("does not take", first.post("skip?until=1h", "").body());
    assertContains("at most 600 s", first.post("skip?seconds=601", "").body());
    assertContains("must be a number", first.post("speed?to=fast", "").body());
    for (int i = 0; i < Seat.REQUEST_BURST; i++) {
      first.get("seat");
    }

    assertEquals(429, first.get("seat").statusCode());
    assertEquals(200, join().get("seat").statusCode());
  }

  @Test
  void pauseHoldsAllSeatsIncludingLateOnes() {
    first.post("pause", "");
    teacher.post("pause", "");
    ClassClient late = join();

    assertEquals("0.0", speed(late));
    assertEquals(423, late.post("resume", "").statusCode());
    assertEquals(200, teacher.post("seat/2/step", "{crash: m3}").statusCode());
    teacher.post("resume", "");
    assertEquals("1.0", speed(late));
    assertEquals("0.0", speed(first));
  }

  @Test
  void startingPointAppliesToPresentAndLateSeats() {
    assertEquals(404, teacher.post("start?id=seven", "").statusCode());
    teacher.post("start?id=five", "");

    assertContains("m5", first.get("nodes").body());
    assertContains("m5", join().get("nodes").body());
  }

  @Test
  void copyOfTheTeachersSwarmHasItsTraceHash() {
    var own = ClassClient.at(server.teacherUrl() + "seat/0/");
    docker(own, "service create --name web nginx");
    own.post("step", "{crash: m2}");

    teacher.post("copy", "");

    assertContains("down", first.get("nodes").body());
    assertEquals(
        ClassClient.json(own.get("stage")).get("hash"),
        ClassClient.json(first.get("stage")).get("hash"));
  }

  @Test
  void costlySeatIsSlowedThenStoppedAndCanStartOver() {
    first.post("speed?to=100", "");
    server.supervise();
    Thread thread = measured.getLast();
    ClassClient second = join();

    costs.put(thread, TimeUnit.SECONDS.toNanos(6));
    server.supervise();
    assertEquals("1.0", speed(first));
    costs.put(thread, TimeUnit.SECONDS.toNanos(21));
    server.supervise();

    assertContains("too much processor time", first.get("nodes").body());
    assertContains("Stopped: it used", teacher.get("class").body());
    assertEquals(200, second.get("nodes").statusCode());
    first.get("");
    assertEquals(200, first.get("nodes").statusCode());
  }

  @Test
  void fullHeapStopsOnlyTheLargestSeat() {
    ClassClient second = join();
    second.post("skip?for=1s", "");
    server.supervise();
    costs.put(measured.getLast(), 1L);

    heapShort = true;
    server.supervise();
    server.supervise();

    assertContains("out of memory", second.get("nodes").body());
    assertEquals(200, first.get("nodes").statusCode());
  }

  private StartingPoint start(String name, int managers) throws IOException, ScenarioException {
    String text =
        """
        scenario: 1
        name: %s
        cluster: {managers: %d, workers: 1}
        files:
          inline.yml: 'services: {web: {image: "nginx:${PATH:-unset}"}}'
        """
            .formatted(name, managers);
    ScenarioSpec scenario =
        ScenarioRunner.reader().read(Files.writeString(directory.resolve(name + ".yaml"), text));
    return new StartingPoint(
        name,
        name,
        new SessionHeader(scenario.seed(), 0, 1, false, new Build("test", "", ""), text),
        scenario,
        _ -> {});
  }

  private ClassClient join() {
    return visitor.join(server.joinCode(), "");
  }

  private String docker(ClassClient seat, String line) {
    return docker(seat, line, 1);
  }

  /** Runs a command while the teacher, who has no rate limit, advances the seat's time. */
  private String docker(ClassClient seat, String line, int branch) {
    String path = seat.base().getPath();
    var result = seat.postLater("docker?branch=" + branch, line);
    do {
      teacher.post(path.substring(path.indexOf("seat/")) + "skip?for=1s&branch=" + branch, "");
    } while (!result.isDone());
    return result.join().body();
  }

  private static Object speed(ClassClient seat) {
    return ClassClient.json(seat.get("stage")).get("speed");
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), text);
  }

  @Test
  void guessingTheCodeIsCutOff() {
    for (int attempt = 0; attempt < 60; attempt++) {
      assertEquals(403, visitor.tryJoin("AAAA-AAAA", "").statusCode());
    }

    assertEquals(429, visitor.tryJoin(server.joinCode(), "").statusCode());
    assertEquals(200, first.post("/join", "").statusCode());
  }
}
