package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.journal.SessionJournal;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.RestoreResult;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lines of the terminal keep their outcome when a session resumes in a world that has diverged.
 * Another seed, and lines that the journal lacks, stand for another build.
 */
class ResumedTerminalTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final String TEXT =
      "{scenario: 1, name: kube, cluster: {orchestrator: kubernetes, managers: 3, workers: 2}}";
  private static final String NO_CONFIG_MAPS =
      "echo '{apiVersion: v1, kind: ResourceQuota, metadata: {name: none}, spec: {hard:"
          + " {configmaps: 0}}}' | kubectl apply -f -";

  @TempDir Path directory;
  private final List<SessionWorld> worlds = new ArrayList<>();
  private SessionWorld world;
  private SessionJournal journal;

  @AfterEach
  void close() {
    worlds.forEach(opened -> opened.live().close());
  }

  @Test
  void writesOfABlockAreKeptAlthoughAQuotaRejectsThemToday() throws Exception {
    record("alias k=kubectl", "for name in a b; do k create configmap $name; done");

    assertEquals(List.of(), resume(NO_CONFIG_MAPS));

    assertEquals("configmap/a\nconfigmap/b\n", out("kubectl get cm a b -o name"));
  }

  @Test
  void eachCommandWaitsForTheClusterAndTheRestOfItsLineRunsOnce() throws Exception {
    record("echo x >> f; kubectl create configmap a --from-file f", "kubectl label cm a b=c");

    assertEquals(List.of(), resume("{kill: cp1, process: api-server, for: 40s}"));

    assertEquals("x\nc", out("kubectl get cm a -o jsonpath='{.data.f}{.metadata.labels.b}'"));
  }

  @Test
  void lineThatIsLateStillHasItsTimeBeforeCtrlC() throws Exception {
    record("kubectl create cm a", "kubectl create cm b && kubectl get pods -w", "^C");

    assertEquals(List.of(), resume("{kill: cp1, process: api-server, for: 60s}"));

    assertEquals("configmap/b\n", out("kubectl get cm b -o name"));
  }

  @Test
  void editIsAppliedAlthoughItsTextHasOtherVersions() throws Exception {
    record("kubectl create configmap a --from-literal colour=red");
    String edited = out("kubectl get cm a -o yaml").replace("red", "blue");
    type("kubectl edit cm a", ":wq\n" + edited);

    assertEquals(List.of(), resume("kubectl create cm first", "{pause: cp1, for: 50s}"));

    assertEquals("blue", out("kubectl get cm a -o jsonpath={.data.colour}"));
  }

  @Test
  void writeThatTimedOutBeforeItBeganIsLeftOut() throws Exception {
    record("kubectl create deployment web --image nginx", "crash cp2 cp3");
    assertEquals("", out("kubectl scale deployment web --replicas 3"));
    type("restart cp2 cp3", "sleep 60");

    assertEquals(List.of(), resume("sleep 12; restart cp2 cp3"));

    assertEquals("1", out("kubectl get deployment web -o jsonpath={.spec.replicas}"));
  }

  @Test
  void lineWithAnotherOutcomeIsNamed() throws Exception {
    record("kubectl get cm a", "kubectl create cm b");

    List<String> differences = resume("kubectl create cm a; kubectl create cm b");

    assertEquals(2, differences.size(), differences.toString());
    assertTrue(differences.getFirst().contains("failed then"), differences.getFirst());
    assertTrue(differences.getLast().contains("succeeded then"), differences.getLast());
  }

  @Test
  void faultHitsTheMachineThatLedInTheRecording() throws Exception {
    record();
    String leader = leader();
    type("crash leader");

    resume("pause " + leader, "sleep 4; resume " + leader);

    assertFalse(world.cluster().cluster().infrastructure().machine(leader).powered());
  }

  @Test
  void commandThatKubectlLackedBeforeTheShellStaysRejected() throws Exception {
    record("kubectl create deployment web --image nginx");
    var _ = send("/kubectl", "autoscale deployment web --max 3");
    world.cluster().runFor(Times.SECOND);
    journal.close();

    world = open(header(SEED, false), RunOptions.DEFAULT, Journal.NONE);
    world.restore(JournalReader.read(file()), Long.MAX_VALUE, () -> false);

    assertEquals("deployment.apps/web\n", out("kubectl get deployments,hpa -o name"));
  }

  private String leader() {
    return out("etcdctl endpoint status --cluster | grep ', true, false' | cut -d: -f2 | tr -d /"
            + " | xargs -I{} ssh {} hostname")
        .strip();
  }

  private Path file() {
    return directory.resolve("session.jsonl");
  }

  private void record(String... lines) throws Exception {
    journal = SessionJournal.begin(file(), header(SEED, true), Long.MAX_VALUE);
    world = open(header(SEED, true), RunOptions.DEFAULT.watchedBy(journal), journal);
    type("sleep 1");
    type(lines);
  }

  /** Resumes the session after some other lines, and returns the differences that it names. */
  private List<String> resume(String... before) throws Exception {
    journal.close();
    world = open(header(SEED + 1, true), RunOptions.DEFAULT, Journal.NONE);
    for (String line : before) {
      var _ = send("/shell", line);
      world.cluster().runFor(Times.SECOND / 2);
    }
    RestoreResult result = world.restore(JournalReader.read(file()), Long.MAX_VALUE, () -> false);
    assertFalse(result.same());
    return result.differingResponses();
  }

  private void type(String... lines) {
    for (String line : lines) {
      var _ = send("/shell", line);
      world.cluster().runFor(5 * Times.SECOND);
    }
  }

  private String out(String line) {
    CompletableFuture<HttpResponse> response = send("/shell", line);
    assertTrue(world.cluster().await(response, 300 * Times.SECOND), line);
    world.cluster().runFor(Times.SECOND);
    return (String)
        ((Map<?, ?>) Json.parse(((HttpResponse.Complete) response.join()).body())).get("out");
  }

  private CompletableFuture<HttpResponse> send(String path, String line) {
    return world
        .endpoint("control")
        .handle(new HttpRequest("POST", path, Map.of("on", List.of("cp1")), Map.of(), line));
  }

  private static SessionHeader header(long seed, boolean hasShell) {
    var kubernetes = Optional.of(new SessionHeader.Kubernetes(true, false, true, hasShell));
    return new SessionHeader(
        seed, 3600 * Times.SECOND, 0, false, ServedSwarm.BUILD, TEXT, kubernetes);
  }

  private SessionWorld open(SessionHeader header, RunOptions options, Journal to)
      throws ScenarioException {
    ScenarioSpec scenario = ServedSwarm.reader().read("kube.yaml", TEXT);
    worlds.add(
        SessionWorld.open(
            header,
            scenario,
            options,
            EngineServer.handlers(scenario.cluster(), ServedSwarm.reader()),
            to,
            true,
            new ThreadedHost()));
    return worlds.getLast();
  }
}
