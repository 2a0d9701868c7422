package dev.swarmsim.server.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads the state and the metrics of a served Kubernetes. */
class KubeViewsTest {
  private static final long SECOND = 1_000_000_000;

  private WorldStage stage;
  private LiveWorld world;
  private ControlViews views;

  @BeforeEach
  void deployAndLoseAWorker() throws ScenarioException {
    ScenarioSpec scenario =
        ScenarioRunner.reader()
            .read(
                "views.yaml",
                """
                scenario: 1
                name: views
                ends: 5m
                cluster: {orchestrator: kubernetes, managers: 3, workers: 2}
                steps:
                  - {at: 1s, on: cp1, kubectl: create deployment web --image nginx --replicas 4}
                  - {at: 2s, on: cp1, kubectl: cordon cp2}
                  - {at: 10s, crash: w2}
                  - {at: 10s, kill: cp3, process: etcd}
                  - {at: 80s, on: cp1, kubectl: run solo --image redis}
                """);
    stage = WorldStage.open(scenario, RunOptions.DEFAULT, 3600 * SECOND);
    world = new LiveWorld(stage, 0, true, new ThreadedHost());
    stage.schedule(scenario.steps());
    stage.runFor(90 * SECOND);
    world.start(System::nanoTime);
    views = new ControlViews(world, () -> "", "swarmsim");
  }

  @AfterEach
  void close() {
    world.close();
  }

  @Test
  void stateHasWorkloadsAsServicesAndPodsAsTasks() {
    var state = (Map<?, ?>) Json.parse(get("/state").body());

    assertEquals(
        List.of("solo pod redis 1 1", "web deployment nginx 4 2"),
        rows(state, "services", "name", "mode", "image", "wanted", "running"));
    assertEquals(
        List.of(
            "solo w1 running",
            "web w1 running",
            "web w1 running",
            "web w2 not ready",
            "web w2 not ready"),
        rows(state, "tasks", "service", "node", "state").stream().sorted().toList());
    assertEquals(
        List.of(
            "cp1 ready active",
            "cp2 ready cordoned",
            "cp3 ready active",
            "w1 ready active",
            "w2 not ready active"),
        rows(state, "nodes", "name", "status", "availability"));
    assertEquals("cp1", state.get("teller"));
    assertEquals(List.of("cp1", "cp2"), ((Map<?, ?>) state.get("quorum")).get("together"));
    long soloNanos = Long.parseLong(rows(state, "tasks", "nanos").getFirst());
    assertTrue(
        soloNanos >= 80 * SECOND && soloNanos <= 90 * SECOND, "solo changed at " + soloNanos);
  }

  @Test
  void metricsHaveTheNamesOfEtcdAndKubeStateMetrics() {
    String metrics = get("/metrics").body();

    for (String line :
        List.of(
            "etcd_server_is_leader{node=\"cp1\"} 1",
            "etcd_server_is_leader{node=\"cp2\"} 0",
            "etcd_server_has_leader{node=\"cp2\"} 1",
            "kube_node_status_condition{node=\"w2\",condition=\"Ready\",status=\"unknown\"} 1",
            "kube_node_status_condition{node=\"w2\",condition=\"Ready\",status=\"true\"} 0",
            "kube_node_spec_unschedulable{node=\"cp2\"} 1",
            "kube_deployment_spec_replicas{namespace=\"default\",deployment=\"web\"} 4",
            "kube_deployment_status_replicas_available{namespace=\"default\",deployment=\"web\"} 2",
            "engine_daemon_container_states_containers{node=\"w1\",state=\"running\"} 3",
            "swarmsim_check_breaches_total{check=\"watches-in-order\"} 0",
            "swarmsim_quorum_together 2")) {
      assertTrue(metrics.lines().anyMatch(line::equals), line + " is not in:\n" + metrics);
    }
    assertEquals(5, metrics.lines().filter(line -> line.endsWith("phase=\"Running\"} 1")).count());
    assertFalse(metrics.contains("etcd_server_has_leader{node=\"cp3\"}"), metrics);
    assertFalse(metrics.contains("swarm_") || metrics.contains("one-task-per-slot"), metrics);
  }

  @Test
  void twinIsRefused() {
    HttpResponse.Complete refused = get("/kubernetes");

    assertEquals(501, refused.status());
    assertTrue(refused.body().startsWith("/kubernetes needs a translation"), refused.body());
  }

  @Test
  void stateInLockstepIsNeverFromTheCache() {
    world.runInLockstep();
    long before = stateNanos();

    world.skip(SECOND).join();

    assertEquals(before + SECOND, stateNanos());
  }

  private long stateNanos() {
    return Long.parseLong(((Map<?, ?>) Json.parse(get("/state").body())).get("nanos").toString());
  }

  private HttpResponse.Complete get(String path) {
    return (HttpResponse.Complete)
        views.handle(new HttpRequest("GET", path, Map.of(), Map.of(), "")).join();
  }

  private static List<String> rows(Map<?, ?> state, String list, String... fields) {
    return ((List<?>) state.get(list))
        .stream()
            .map(row ->
                Stream.of(fields)
                    .map(field -> ((Map<?, ?>) row).get(field).toString())
                    .collect(Collectors.joining(" ")))
            .toList();
  }
}
