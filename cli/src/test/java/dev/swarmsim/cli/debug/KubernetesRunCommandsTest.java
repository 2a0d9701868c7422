package dev.swarmsim.cli.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.simulator.base.text.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for looking into a run, on a scenario of Kubernetes. */
@Tag("every-sample")
class KubernetesRunCommandsTest {

  private static final String DRAIN = "../scenarios/k8s-drain.yaml";

  private static final String SESSIONS =
      "../scenarios/src/test/resources/recorded/kubernetes-078c7a8/";

  @TempDir Path directory;

  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

  @Test
  void explainNamesTheStateOfANode() {
    var explained = shell.type("explain", DRAIN, "w1", "--at", "45s");

    assertTrue(explained.out().contains("w1 is Ready and cordoned"), explained.out());
  }

  @Test
  void inspectShowsProcessesEtcdAndItsStore() throws IOException {
    String page = inspect("cp1", "15s");

    assertShows(
        page,
        "up, control-plane",
        "etcd +running, leader",
        "kube-apiserver +running\n",
        "voters: cp1 cp2 cp3",
        "1 deployments",
        "4 nodes",
        "pods +2 Running");
    assertFalse(page.contains("swarm"), page);
  }

  @Test
  void lastContactOfTheFirstLeaderIsNotInTheFuture() throws IOException {
    // Its clock was advanced to win the first election. Heartbeats are 100 ms apart.
    assertShows(inspect("cp1", "15s"), "last contact 0:(14\\.[89]\\d\\d|15\\.000)");
  }

  @Test
  void inspectShowsThePodsAndContainersOfAWorker() throws IOException {
    String page = inspect("w1", "15s");

    assertShows(
        page,
        "up, worker",
        "kubelet\n +pods +2\n +web-\\S+ +Running, 10.244.\\S+ running containers: 1",
        "containers\n.*nginx.*, running");
    assertFalse(page.contains("etcd"), page);
  }

  @Test
  void pausedMemberAndCutOffKubeletKeepTheirOldState() throws IOException {
    assertShows(inspect("cp3", "50s"), "etcd +paused", "kube-scheduler +down", "pods +2 Running\n");
    assertShows(inspect("cp1", "50s"), "pods +1 Pending, 2 Running\n");
    assertShows(inspect("w1", "50s"), "kubelet\n +pods +2\n", "cp1 +out cut, in cut");
  }

  @Test
  void inspectWritesTheSameAsJson() throws IOException {
    var printed =
        shell.type("inspect", scenario(), "--node", "cp3", "--at", "50s", "--format", "json");
    var node = (Map<?, ?>) ((List<?>) Json.parse(printed.out())).getFirst();

    assertEquals(Map.of("Running", 2L), ((Map<?, ?>) node.get("store")).get("pods"));
    assertEquals(
        Map.of("name", "etcd", "state", "paused", "leader", false),
        ((List<?>) node.get("processes")).get(1));
    assertFalse(node.containsKey("swarm"));
  }

  @Test
  @Tag("slow")
  void inspectTakesASession() {
    assertShows(
        shell.type("inspect", SESSIONS + "custom", "--node", "cp1").out(), "2 Website.example.com");
  }

  @Test
  void sessionHasAReportAndAPicture() throws IOException {
    Path page = directory.resolve("drain.html");
    Path picture = directory.resolve("drain.svg");

    var reported = shell.type("report", SESSIONS + "drain", "-o", page.toString());
    var drawn = shell.type("report", SESSIONS + "drain", "--frame", "3s", "-o", picture.toString());

    assertEquals(0, reported.exitCode(), reported.err());
    assertEquals(0, drawn.exitCode(), drawn.err());
    assertShows(Files.readString(page), "PATCH /api/v1/nodes/w1", "/eviction");
    assertShows(Files.readString(picture), "cp1", "etcd");
    assertFalse(Files.readString(picture).contains("no power"));
  }

  @Test
  void compareRefusesASession() {
    var compared = shell.type("compare", SESSIONS + "edit");

    assertEquals(ExitCode.USAGE, compared.exitCode());
    assertShows(compared.err(), "compare needs a translation");
  }

  private String inspect(String node, String at) throws IOException {
    var inspected = shell.type("inspect", scenario(), "--node", node, "--at", at);
    assertEquals(0, inspected.exitCode(), inspected.err());
    return inspected.out();
  }

  private String scenario() throws IOException {
    return Files.writeString(
            directory.resolve("stale.yaml"),
            """
            scenario: 1
            name: stale
            ends: 1m
            cluster: {orchestrator: kubernetes, managers: 3, workers: 1}
            steps:
              - {at: 1s, on: cp1, kubectl: create deployment web --image nginx --replicas 2}
              - {at: 20s, pause: cp3, process: etcd}
              - {at: 20s, kill: cp3, process: scheduler}
              - {at: 20s, isolate: w1}
              - {at: 25s, on: cp1, kubectl: scale deployment web --replicas 3}
            """)
        .toString();
  }

  private static void assertShows(String text, String... patterns) {
    for (String pattern : patterns) {
      assertTrue(Pattern.compile(pattern).matcher(text).find(), pattern + " is not in:\n" + text);
    }
  }
}
