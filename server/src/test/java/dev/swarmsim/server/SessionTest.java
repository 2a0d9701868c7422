package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.journal.SessionJournal;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.SessionException;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionLine;
import dev.swarmsim.server.session.SessionReplay;
import dev.swarmsim.server.session.SessionReplayResult;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.record.TraceBuffer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests to a live swarm are recorded, and replaying them gives the same result. */
class SessionTest {
  private static final double SPEED = 50;
  private static final String WEB =
      """
      {"Name": "web", "TaskTemplate": {"ContainerSpec": {"Image": "nginx"}},
       "Mode": {"Replicated": {"Replicas": 3}}, "EndpointSpec": {"Ports":
        [{"Protocol": "tcp", "TargetPort": 80, "PublishedPort": 18080}]}}\
      """;

  @TempDir private Path directory;

  @Test
  void sessionWithFaultsAndManyClientsReplaysToTheSameHash() throws Exception {
    Path journal = directory.resolve("session.jsonl");
    try (ServedSwarm swarm = ServedSwarm.recorded(3, 2, SPEED, ListenOptions.free(), journal)) {
      assertEquals(201, swarm.post("m1", "/v1.41/services/create", WEB).statusCode());
      var responses = new ArrayList<CompletableFuture<HttpResponse<String>>>();
      for (int i = 0; i < 20; i++) {
        responses.add(swarm.later("m" + (1 + i % 3), "/v1.41/tasks"));
        responses.add(swarm.later("w1", "/containers/json"));
      }
      responses.forEach(CompletableFuture::join);
      assertEquals(200, swarm.step("{crash: leader}").statusCode());
      swarm.control("POST", "/skip?for=20s");
      swarm.step("{restart: all}");
      swarm.control("POST", "/speed?to=100");
      swarm.get("m2", "/v1.41/nodes");
      swarm.get("m3", "/nonsense");
      swarm.delete("m2", "/services/web");
      swarm.control("POST", "/pause");
      swarm.endRecording();
    }

    SessionFile file = JournalReader.read(journal);
    SessionReplayResult replayed = replay(file);

    assertTrue(replayed.same(), replayed.toString());
    assertEquals("", replayed.failure());
    assertEquals(49, replayed.calls());
    assertEquals(49, replayed.responses());
    var end = (SessionLine.Closed) file.lines().getLast();
    assertEquals(end.mark(), replayed.reached());
  }

  @Test
  void pausedAndResumedSessionReplaysToTheSameResponses() throws Exception {
    Path journal = directory.resolve("session.jsonl");
    try (ServedSwarm swarm = ServedSwarm.recorded(1, 0, 2.5, ListenOptions.free(), journal)) {
      swarm.control("POST", "/pause");
      assertEquals(
          "2.5 virtual seconds for each real one\n", swarm.control("POST", "/resume").body());
      swarm.endRecording();
    }

    SessionReplayResult replayed = replay(JournalReader.read(journal));

    assertEquals(List.of(), replayed.differingResponses());
    assertEquals(2, replayed.responses());
  }

  @Test
  @Tag("slow")
  void everyApiOperationReplaysToTheSameResponse() throws Exception {
    Path journal = directory.resolve("tour.jsonl");
    List<ApiTour.Exchange> exchanges =
        ApiTour.exchanges(ServedSwarm.recorded(3, 2, 2, 20, journal));

    SessionFile file = JournalReader.read(journal);
    SessionReplayResult replayed = replay(file);

    assertTrue(replayed.same(), String.join("\n", replayed.differingResponses()));
    assertTrue(replayed.responses() >= exchanges.size(), replayed.toString());
  }

  @Test
  void streamsAndDisconnectsArePartOfTheSession() throws Exception {
    Path journal = directory.resolve("session.jsonl");
    try (ServedSwarm swarm = ServedSwarm.recorded(1, 1, SPEED, ListenOptions.free(), journal)) {
      swarm.post("m1", "/services/create", WEB);
      swarm.control("POST", "/skip?for=10s");
      swarm.get("m1", "/events?since=0&until=1");
      swarm.get("m1", "/services/web/logs?stdout=1");
      swarm.leaveStream("m1", "/events");
      swarm.get("m1", "/_ping");
      swarm.endRecording();
    }

    SessionFile file = JournalReader.read(journal);
    SessionReplayResult replayed = replay(file);

    assertTrue(replayed.same(), replayed.toString());
    assertEquals(3, file.lines().stream().filter(SessionLine.Opened.class::isInstance).count());
  }

  @Test
  void resumedSessionReplaysAsOne() throws Exception {
    Path first = directory.resolve("first.jsonl");
    Path both = directory.resolve("both.jsonl");
    try (ServedSwarm swarm = ServedSwarm.recorded(3, 1, SPEED, ListenOptions.free(), first)) {
      swarm.post("m1", "/services/create", WEB);
      swarm.step("{crash: m2}");
      swarm.pass(40);
      swarm.leaveStream("m1", "/events");
      // The second stream stays open until the program ends.
      var _ = swarm.openStream("m1", "/events");
      swarm.get("m1", "/_ping");
    }

    SessionFile past = JournalReader.read(first);
    try (ServedSwarm swarm = ServedSwarm.resumed(past, past.endNanos(), both)) {
      assertTrue(swarm.get("m3", "/services").body().contains("\"web\""));
      assertEquals(1, count(swarm.get("m3", "/nodes").body(), "unreachable"));
      swarm.step("{restart: m2}");
      swarm.pass(30);
      assertEquals(0, count(swarm.get("m3", "/nodes").body(), "unreachable"));
      swarm.endRecording();
    }

    SessionFile whole = JournalReader.read(both);
    SessionReplayResult replayed = replay(whole);
    assertTrue(replayed.same(), replayed.toString());
    assertEquals(past.calls() + 4, replayed.calls());
    long gone = whole.lines().stream().filter(SessionLine.Disconnected.class::isInstance).count();
    assertEquals(2, gone, "who read a stream when the program ended is gone");
  }

  @Test
  void sessionResumesFromAnEarlierTimeWithoutLaterRequests() throws Exception {
    Path first = directory.resolve("first.jsonl");
    long before;
    try (ServedSwarm swarm = ServedSwarm.recorded(1, 1, SPEED, ListenOptions.free(), first)) {
      swarm.post("m1", "/services/create", WEB);
      swarm.pass(20);
      before = swarm.world().nowNanos();
      swarm.pass(20);
      swarm.delete("m1", "/services/web");
      swarm.pass(20);
      swarm.endRecording();
    }

    Path other = directory.resolve("other.jsonl");
    try (ServedSwarm swarm = ServedSwarm.resumed(JournalReader.read(first), before, other)) {
      assertTrue(swarm.get("m1", "/services").body().contains("\"web\""));
      swarm.endRecording();
    }

    assertTrue(replay(JournalReader.read(other)).same());
  }

  @Test
  void journalKnowsWhetherItsWorldIsRunning() throws Exception {
    Path journal = directory.resolve("session.jsonl");
    try (ServedSwarm swarm = ServedSwarm.recorded(1, 0, 0, ListenOptions.free(), journal)) {
      assertTrue(SessionJournal.isBeingWritten(journal));
      swarm.endRecording();
    }

    assertFalse(SessionJournal.isBeingWritten(journal));
  }

  @Test
  void sessionEndsWithItsLastResponse() throws Exception {
    Path journal = directory.resolve("session.jsonl");
    long ended;
    // A standalone Engine has no events, so only the response carries the time.
    try (ServedSwarm swarm = ServedSwarm.recorded(0, 0, 1, 0, journal)) {
      swarm.control("POST", "/skip?for=1h");
      ended = swarm.world().nowNanos();
    }

    assertEquals(ended, JournalReader.read(journal).endNanos());
  }

  @Test
  void sessionResumesFromASkippedTime() throws Exception {
    Path first = directory.resolve("first.jsonl");
    Path other = directory.resolve("other.jsonl");
    try (ServedSwarm swarm = ServedSwarm.recorded(1, 1, 0, ListenOptions.free(), first)) {
      swarm.control("POST", "/skip?for=10s");
      swarm.control("POST", "/skip?for=1h");
    }

    SessionFile past = JournalReader.read(first);
    long timeNanos = past.header().beginsNanos() + Duration.ofMinutes(30).toNanos();
    try (ServedSwarm swarm = ServedSwarm.resumed(past, timeNanos, other)) {
      assertEquals(timeNanos, swarm.world().nowNanos());
      swarm.endRecording();
    }

    assertTrue(replay(JournalReader.read(other)).same());
  }

  @Test
  void endedWorldAcceptsNoRequests() throws Exception {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, SPEED)) {
      LiveWorld world = swarm.world();
      var end = new AtomicReference<CompletableFuture<Long>>();
      var late = new AtomicReference<CompletableFuture<Long>>();
      Function<WorldStage, Long> ending =
          stage -> {
            askElsewhere(world, WorldStage::nowNanos, late);
            world.close();
            return stage.nowNanos();
          };
      // The end itself is one of several requests that wait.
      world
          .enter(_ -> {
            askElsewhere(world, ending, end);
            return null;
          })
          .join();
      long ended = end.get().join();

      assertThrows(TimeoutException.class, () -> late.get().get(200, TimeUnit.MILLISECONDS));
      assertEquals(ended, world.nowNanos());
    }
  }

  private static void askElsewhere(
      LiveWorld world,
      Function<WorldStage, Long> question,
      AtomicReference<CompletableFuture<Long>> response) {
    CompletableFuture.runAsync(() -> response.set(world.enter(question))).join();
  }

  @Test
  void openJournalIsNotRecreated() throws Exception {
    Path journal = directory.resolve("session.jsonl");
    try (ServedSwarm swarm = ServedSwarm.recorded(1, 0, 0, ListenOptions.free(), journal)) {
      SessionHeader header = JournalReader.read(journal).header();

      assertThrows(IOException.class, () -> SessionJournal.begin(journal, header, Long.MAX_VALUE));

      swarm.control("POST", "/pause");
    }
    assertEquals(1, JournalReader.read(journal).calls());
  }

  @Test
  void onlyRequestsThatAreInAFullJournalAreCounted() throws Exception {
    Path full = directory.resolve("full.jsonl");
    Path journal = directory.resolve("session.jsonl");
    try (ServedSwarm swarm = ServedSwarm.recorded(1, 0, 0, ListenOptions.free(), journal);
        SessionJournal small =
            SessionJournal.begin(full, JournalReader.read(journal).header(), 0)) {
      var request = new HttpRequest("POST", "/pause", Map.of(), Map.of(), "");
      for (int i = 0; i < 3; i++) {
        swarm.world().enter(stage -> small.called(stage, "control", request)).join();
      }

      assertEquals(1, small.calls());
    }
    assertEquals(1, JournalReader.read(full).calls());
  }

  private static long count(String text, String part) {
    return text.split(Pattern.quote(part), -1).length - 1L;
  }

  @Test
  void publishedPortsAndTypedCommandsArePartOfTheSession() throws Exception {
    Path journal = directory.resolve("session.jsonl");
    try (ServedSwarm swarm =
        ServedSwarm.recorded(1, 1, SPEED, ListenOptions.free().publishing(), journal)) {
      int port = LoopbackPorts.free();
      swarm.type(
          "m1", "docker service create --name web --replicas 2 --publish " + port + ":80 nginx");
      swarm.control("POST", "/skip?for=1s");
      String one = swarm.published("m1", port);
      String other = swarm.published("m1", port);
      assertFalse(one.equals(other), "the mesh takes them in turn");
      swarm.endRecording();
    }

    SessionReplayResult replayed = replay(JournalReader.read(journal));

    assertTrue(replayed.same(), replayed.toString());
    assertEquals(4, replayed.calls());
  }

  @Test
  void killedSessionReplaysUpToItsLastRecord() throws Exception {
    String text = recordedText();
    int cut = text.lastIndexOf("\"door\"");
    Path torn = Files.writeString(directory.resolve("torn.jsonl"), text.substring(0, cut + 20));

    SessionFile file = JournalReader.read(torn);
    SessionReplayResult replayed = replay(file);

    assertTrue(file.torn());
    assertTrue(replayed.same(), replayed.toString());
    assertEquals(file.calls(), replayed.calls());
    assertFalse(file.lines().getLast() instanceof SessionLine.Closed);
  }

  @Test
  void changedRequestIsReportedWithItsEventsAndResponse() throws Exception {
    String text = recordedText();
    Path changed = directory.resolve("changed.jsonl");
    Files.writeString(
        changed,
        unsealed(text).replace("\\\"Replicas\\\": 3", "\\\"Replicas\\\": 9"),
        StandardCharsets.UTF_8);

    SessionFile file = JournalReader.read(changed);
    SessionReplayResult replayed = replay(file);

    assertFalse(replayed.same());
    long createdAt =
        ((SessionLine.Call)
                file.lines().stream()
                    .filter(SessionLine.Call.class::isInstance)
                    .findFirst()
                    .orElseThrow())
            .mark()
            .events();
    assertTrue(replayed.diverged().orElseThrow().equal() >= createdAt, replayed.toString());
  }

  @Test
  void extraRandomDrawIsDetected() throws Exception {
    recordedText();
    SessionFile file = JournalReader.read(directory.resolve("some.jsonl"));
    int[] made = {0};
    RunOptions otherwise =
        RunOptions.DEFAULT.withMembers((id, config, durable, random, nowNanos) -> {
          made[0]++;
          if (made[0] == 1) {
            random.nextLong();
          }
          return new RaftNode(id, config, durable, random, nowNanos);
        });

    SessionReplayResult replayed = replay(file, otherwise);

    assertFalse(replayed.same());
    SessionReplayResult.EventRange stretch = replayed.diverged().orElseThrow();
    assertTrue(stretch.equal() < stretch.differsBy(), stretch.toString());
  }

  @Test
  void differentResponseIsReportedWithItsRequest() throws Exception {
    String text = recordedText();
    Path changed = directory.resolve("changed.jsonl");
    Files.writeString(changed, unsealed(text).replaceFirst("\"status\":201", "\"status\":409"));

    SessionReplayResult replayed = replay(JournalReader.read(changed));

    assertTrue(replayed.diverged().isEmpty(), "the events are the same");
    String named = replayed.differingResponses().getFirst();
    assertTrue(named.contains("call 1, POST /services/create at engine m1"), named);
    assertTrue(named.contains("recorded:") && named.contains("409"), named);
    assertTrue(named.contains("now:") && named.contains("201"), named);
  }

  @Test
  void lineThatWasChangedIsNamed() throws Exception {
    List<String> lines = new ArrayList<>(recordedText().lines().toList());
    lines.set(2, "{\"nothing\":1}");
    Path changed = Files.write(directory.resolve("changed.jsonl"), lines);

    var error = assertThrows(SessionException.class, () -> JournalReader.read(changed));

    assertTrue(error.getMessage().startsWith("line 3: "), error.getMessage());
  }

  @Test
  void fileThatIsNotASessionIsRejected() throws Exception {
    Path other = Files.writeString(directory.resolve("other.json"), "{\"a\":1}\n");

    var error = assertThrows(SessionException.class, () -> JournalReader.read(other));

    assertTrue(error.getMessage().contains("not a session journal"), error.getMessage());
  }

  @Test
  void credentialsInHeadersAreNotRecorded() throws Exception {
    assertFalse(recordedText().contains("c2VjcmV0"));
  }

  /** The same lines without checksums, as older builds wrote them. */
  private static String unsealed(String text) {
    return text.replaceAll(",\"crc\":\"[0-9a-f]{8}\"", "");
  }

  private String recordedText() throws Exception {
    Path journal = directory.resolve("some.jsonl");
    try (ServedSwarm swarm = ServedSwarm.recorded(1, 1, SPEED, ListenOptions.free(), journal)) {
      swarm.post("m1", "/services/create", WEB);
      swarm.control("POST", "/skip?for=30s");
      swarm.get("m1", "/tasks");
      swarm.endRecording();
    }
    return Files.readString(journal);
  }

  private static SessionReplayResult replay(SessionFile file) throws Exception {
    return replay(file, RunOptions.DEFAULT);
  }

  private static SessionReplayResult replay(SessionFile file, RunOptions options) throws Exception {
    ScenarioSpec scenario = ServedSwarm.reader().read("session", file.header().scenario());
    return SessionReplay.run(
        file,
        scenario,
        options,
        EngineServer.handlers(scenario.cluster(), ServedSwarm.reader()),
        TraceBuffer.lastOf(0),
        true,
        () -> false,
        new ThreadedHost());
  }
}
