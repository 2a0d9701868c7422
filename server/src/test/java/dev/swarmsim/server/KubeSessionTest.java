package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.journal.SessionJournal;
import dev.swarmsim.server.kube.KubeCredentials;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionException;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionLine;
import dev.swarmsim.server.session.SessionReplay;
import dev.swarmsim.server.session.SessionReplayResult;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.record.TraceBuffer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the journal of a session of Kubernetes restores it. */
class KubeSessionTest {
  private static final String TEXT =
      "{scenario: 1, name: kube, cluster: {orchestrator: kubernetes, managers: 3, workers: 2}}";
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String POD =
      """
      {"metadata": {"generateName": "web-"}, "spec": {"containers": [{"name": "c", "image": "nginx"}]}}\
      """;
  private static final SessionHeader HEADER =
      new SessionHeader(
          7,
          3600 * Times.SECOND,
          0,
          false,
          ServedSwarm.BUILD,
          TEXT,
          Optional.of(new SessionHeader.Kubernetes(true)));

  @Test
  void restoredSessionHasTheSamePod(@TempDir Path directory)
      throws IOException, ScenarioException, SessionException {
    Path file = directory.resolve("session.jsonl");
    SessionJournal journal = SessionJournal.begin(file, HEADER, Long.MAX_VALUE);
    SessionWorld first = open(RunOptions.DEFAULT.watchedBy(journal), journal);
    String uid;
    try (LiveWorld live = first.live()) {
      live.runInLockstep();
      live.start(System::nanoTime);

      uid = ((Tree) Tree.fromJson(Json.parseWhole(send(first, "POST", POD)))).uid();
    }
    journal.close();

    SessionFile past = JournalReader.read(file);
    SessionWorld second = open(RunOptions.DEFAULT, Journal.NONE);
    try (LiveWorld live = second.live()) {
      assertTrue(second.restore(past, Long.MAX_VALUE, () -> false).same());
      live.runInLockstep();
      live.start(System::nanoTime);

      assertFalse(uid.isEmpty());
      assertTrue(send(second, "GET", "").contains(uid));
    }
  }

  @Test
  void restoredSessionHasTheSameMembersOfEtcd(@TempDir Path directory)
      throws IOException, ScenarioException, SessionException {
    Path file = directory.resolve("session.jsonl");
    SessionJournal journal = SessionJournal.begin(file, HEADER, Long.MAX_VALUE);
    SessionWorld first = open(RunOptions.DEFAULT.watchedBy(journal), journal);
    String members;
    try (LiveWorld live = first.live()) {
      live.runInLockstep();
      live.start(System::nanoTime);
      assertTrue(tool(first, "cp3", "/kubeadm", "reset --force").startsWith("{\"exit\":0,"));
      tool(first, "cp2", "/etcd", "--force-new-cluster");
      members = tool(first, "cp2", "/etcdctl", "member list");
    }
    journal.close();

    SessionWorld second = open(RunOptions.DEFAULT, Journal.NONE);
    try (LiveWorld live = second.live()) {
      assertTrue(second.restore(JournalReader.read(file), Long.MAX_VALUE, () -> false).same());
      live.runInLockstep();
      live.start(System::nanoTime);
      assertTrue(members.contains("started, cp2") && !members.contains("cp1"), members);
      assertEquals(members, tool(second, "cp2", "/etcdctl", "member list"));
    }
  }

  /** A pause that the journal lacks stands for a version in which etcd takes longer. */
  @Test
  void memberThatIsAddedAtAnotherTimeIsStillFoundByItsId(@TempDir Path directory)
      throws IOException, ScenarioException, SessionException {
    Path file = directory.resolve("session.jsonl");
    SessionJournal journal = SessionJournal.begin(file, HEADER, Long.MAX_VALUE);
    SessionWorld first = open(RunOptions.DEFAULT.watchedBy(journal), journal);
    String add = "member add x --learner --peer-urls https://10.9.9.%d:2380";
    String id;
    try (LiveWorld live = first.live()) {
      live.runInLockstep();
      live.start(System::nanoTime);
      skip(first);
      tool(first, "cp1", "/step", "{kill: cp3, process: etcd, for: 1s}");
      assertTrue(
          tool(first, "cp1", "/etcdctl", add.formatted(3).replace("--learner", ""))
              .contains("unhealthy cluster"));
      skip(first);
      id =
          tool(first, "cp1", "/etcdctl", add.formatted(1))
              .replaceFirst("(?s).*Member (\\w+).*", "$1");
      tool(first, "cp1", "/etcdctl", "member update " + id + " --peer-urls https://10.9.9.2:2380");
    }
    journal.close();

    SessionWorld second = open(RunOptions.DEFAULT, Journal.NONE);
    second
        .cluster()
        .act(
            new Step(
                Optional.empty(),
                0,
                new NodeFault.Pause(new Target.Node("cp1")),
                Optional.of(30 * Times.SECOND),
                0));
    try (LiveWorld live = second.live()) {
      assertFalse(second.restore(JournalReader.read(file), Long.MAX_VALUE, () -> false).same());
      live.runInLockstep();
      live.start(System::nanoTime);
      String members = tool(second, "cp1", "/etcdctl", "member list");
      assertTrue(members.contains("10.9.9.2") && !members.contains(id), members);
      assertFalse(members.contains("10.9.9.3"), members);
    }
  }

  private static void skip(SessionWorld world) {
    world
        .endpoint("control")
        .handle(new HttpRequest("POST", "/skip", Map.of("for", List.of("10s")), Map.of(), ""))
        .join();
  }

  private static String tool(SessionWorld world, String node, String path, String line) {
    var request = new HttpRequest("POST", path, Map.of("on", List.of(node)), Map.of(), line);
    return ((HttpResponse.Complete) world.endpoint("control").handle(request).join()).body();
  }

  @Test
  void killedSessionReplaysItsLastResponse(@TempDir Path directory)
      throws IOException, ScenarioException, SessionException {
    Path file = directory.resolve("session.jsonl");
    SessionJournal journal = SessionJournal.begin(file, HEADER, Long.MAX_VALUE);
    SessionWorld first = open(RunOptions.DEFAULT.watchedBy(journal), journal);
    try (LiveWorld live = first.live()) {
      live.runInLockstep();
      live.start(System::nanoTime);
      send(first, "POST", POD);
    }
    journal.close();
    while (!(JournalReader.read(file).lines().getLast() instanceof SessionLine.Response)) {
      List<String> lines = Files.readAllLines(file);
      Files.write(file, lines.subList(0, lines.size() - 1));
    }
    ScenarioSpec scenario = ServedSwarm.reader().read("kube.yaml", TEXT);

    SessionReplayResult replayed =
        SessionReplay.run(
            JournalReader.read(file),
            scenario,
            RunOptions.DEFAULT,
            EngineServer.handlers(scenario.cluster(), ServedSwarm.reader()),
            TraceBuffer.lastOf(0),
            true,
            () -> false,
            new ThreadedHost());

    assertEquals(1, replayed.responses());
    assertTrue(replayed.same());
  }

  @Test
  void lockstepIgnoresTheRealClock() throws ScenarioException {
    assertEquals(traceInLockstep(1), traceInLockstep(Times.SECOND));
  }

  private static String traceInLockstep(long realNanosPerReading) throws ScenarioException {
    SessionWorld world = open(RunOptions.DEFAULT, Journal.NONE);
    var clock = new AtomicLong();
    try (LiveWorld live = world.live()) {
      live.runInLockstep();
      live.start(() -> clock.addAndGet(realNanosPerReading));
      send(world, "POST", POD);
      live.skip(10 * Times.SECOND).join();
      assertTrue(send(world, "GET", "").contains("Running"));
      return live.enter(WorldStage::traceHash).join();
    }
  }

  private static SessionWorld open(RunOptions options, Journal journal) throws ScenarioException {
    ScenarioSpec scenario = ServedSwarm.reader().read("kube.yaml", TEXT);
    return SessionWorld.open(
        HEADER,
        scenario,
        options,
        EngineServer.handlers(scenario.cluster(), ServedSwarm.reader()),
        journal,
        true,
        new ThreadedHost());
  }

  private static String send(SessionWorld world, String method, String body) {
    var request = new HttpRequest(method, PODS, Map.of(), Map.of(), body);
    return ((HttpResponse.Complete) world.endpoint("kube-apiserver cp1").handle(request).join())
        .body();
  }

  @Test
  void journalHasTheUserOfATokenButNotTheToken(@TempDir Path directory)
      throws IOException, ScenarioException, SessionException {
    Path file = directory.resolve("session.jsonl");
    SessionJournal journal = SessionJournal.begin(file, HEADER, Long.MAX_VALUE);
    SessionWorld first = open(RunOptions.DEFAULT.watchedBy(journal), journal);
    String token;
    try (LiveWorld live = first.live()) {
      live.runInLockstep();
      live.start(System::nanoTime);
      token =
          post(first, "/api/v1/namespaces/default/serviceaccounts/default/token", "", "{}")
              .text("status.token");
      assertEquals(403, post(first, PODS, token, POD).number("code"));
      assertTrue(
          post(
                  first,
                  "/apis/authentication.k8s.io/v1/tokenreviews",
                  "",
                  "{\"spec\": {\"token\": \"" + token + "\"}}")
              .flag("status.authenticated"));
    }
    journal.close();

    assertFalse(Files.readString(file).contains(token.split("\\.", -1)[1]));
    SessionWorld second = open(RunOptions.DEFAULT, Journal.NONE);
    try (LiveWorld live = second.live()) {
      assertTrue(second.restore(JournalReader.read(file), Long.MAX_VALUE, () -> false).same());
      assertEquals(List.of(), live.violations().first());
    }
  }

  private static Tree post(SessionWorld world, String path, String token, String body) {
    var request =
        new HttpRequest("POST", path, Map.of(), Map.of("authorization", "Bearer " + token), body);
    var response =
        (HttpResponse.Complete)
            new KubeCredentials(world.endpoint("kube-apiserver cp1")).handle(request).join();
    return (Tree) Tree.fromJson(Json.parseWhole(response.body()));
  }
}
