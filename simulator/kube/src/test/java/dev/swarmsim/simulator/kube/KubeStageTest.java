package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Dialect;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that Kubernetes keeps a deployment running under faults, and repeats with its seed. */
class KubeStageTest {
  private static final ScenarioReader READER =
      ScenarioReader.of(
          new Dialect(List.of(), _ -> Optional.empty()),
          OrchestratorProfile.SWARM,
          OrchestratorProfile.KUBERNETES);
  private static final int REPLICAS = 6;

  private ScenarioSpec scenario;
  private WorldStage stage;

  @Test
  void sameSeedGivesTheSameTrace() throws ScenarioException {
    String first = traceOfAFailover(7);

    assertEquals(first, traceOfAFailover(7));
    assertNotEquals(first, traceOfAFailover(8));
  }

  @Test
  void podsOfALostWorkerAreReplacedOnlyAfterFiveMinutes() throws ScenarioException {
    deploy(1);

    act("{crash: w1}", 300);
    assertEquals(4, readyPods());
    pass(90);
    assertEquals(REPLICAS, readyPods());
  }

  @Test
  void deletedPodOutlastsItsContainersByASecond() throws ScenarioException {
    deploy(1);
    Tree pod =
        ApiKind.POD
            .named("default", "db")
            .with("spec.containers", List.of(Tree.of("name", "db", "image", "Invalid")));
    pod = send(ApiRequest.create(ApiKind.POD, pod)).body();
    pass(5);
    send(ApiRequest.delete(ApiKind.POD, pod));
    stage.runTo(stage.nowNanos() + 900 * Times.MILLISECOND);
    assertEquals(200, send(ApiRequest.get(ApiKind.POD, "default", "db")).code());
    pass(1);
    assertEquals(404, send(ApiRequest.get(ApiKind.POD, "default", "db")).code());
  }

  @Test
  @Tag("slow")
  void largeUpdatesCompactTheLogAndALateMemberCatchesUp() throws ScenarioException {
    deploy(1);
    act("{crash: m3}", 5);
    Tree map = ApiKind.CONFIG_MAP.named("default", "large");
    send(ApiRequest.create(ApiKind.CONFIG_MAP, map));
    for (int i = 0; i < 40; i++) {
      assertEquals(
          200,
          send(ApiRequest.update(ApiKind.CONFIG_MAP, map.with("data.k", i + "x".repeat(1_000_000))))
              .code());
    }
    act("{restart: m3}", 10);

    KubeSoftware software = KubeCluster.of(stage.cluster()).software();
    assertTrue(software.node("cp1").etcd().orElseThrow().raft().cachedBytes() < 15 << 20);
    assertTrue(software.infrastructure().machine("cp1").disk().usedBytes() < 20 << 20);
    assertTrue(
        software
            .node("cp3")
            .apiServer()
            .orElseThrow()
            .objects()
            .find(ApiKind.CONFIG_MAP, "default", "large")
            .orElseThrow()
            .text("data.k")
            .startsWith("39x"));
  }

  @Test
  void writeWithoutAQuorumFails() throws ScenarioException {
    deploy(1);
    act("{crash: m2}", 0);
    act("{crash: m3}", 10);

    assertTrue(
        send(ApiRequest.create(ApiKind.CONFIG_MAP, ApiKind.CONFIG_MAP.named("default", "late")))
            .isServerError());
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4, 5})
  @Tag("slow")
  void deploymentIsWholeAfterRandomFaultsWithMoreSeeds(long seed) throws ScenarioException {
    deploymentIsWholeAfterRandomFaults(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void deploymentIsWholeAfterRandomFaults(long seed) throws ScenarioException {
    deploy(seed);
    var random = new SplittableRandom(seed);
    for (int round = 0; round < 8; round++) {
      String node = stage.names().get(random.nextInt(6)).replace("cp", "m");
      String fault = List.of("crash", "isolate", "pause").get(random.nextInt(3));
      act(
          "{%s: %s, for: %ds}".formatted(fault, node, 1 + random.nextInt(400)),
          random.nextInt(100));
    }
    pass(900);

    assertEquals(REPLICAS, readyPods());
    assertEquals(
        REPLICAS, send(ApiRequest.list(ApiKind.POD, "default")).body().trees("items").size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "crash: leader, losing: torn",
        "crash: all",
        "crash-at: m2, point: before-sync",
        "kill: w1",
        "kill: leader",
        "stop: w1",
        "shutdown: w1",
        "time-out: m2",
        "replace: w2",
        "replace: m3",
        "shrink: w1, memory: 1g, cpu: 1",
        "ring: managers",
        "bridge: m3",
        "clog: m1, spells: 2s, every: 3s",
        "swizzle: managers, for: 20s",
        "refuse: m1",
        "reset: m1",
        "rot: m2, in: last-record",
        "full: m2, for: 20s",
        "full: w1, for: 20s",
        "disk-error: m2, on: sync",
        "stall: leader, for: 20s",
        "clock: w1, jump: -10m",
        "clock: leader, jump: 10m",
        "die: web",
        "unhealthy: web, for: 20s",
        "hang: web, for: 20s",
        "registry: down, for: 20s"
      })
  @Tag("slow")
  void deploymentIsWholeAfterEachFault(String fault) throws ScenarioException {
    deploy(1);

    assertEquals(Optional.empty(), act("{" + fault + "}", 60));
    act("{heal: all}", 0);
    act("{restart: all}", 420);

    assertEquals(REPLICAS, readyPods());
  }

  private String traceOfAFailover(long seed) throws ScenarioException {
    deploy(seed);
    act("{crash: leader, for: 40s}", 120);
    return stage.traceHash();
  }

  private void deploy(long seed) throws ScenarioException {
    scenario =
        READER.read(
            "kube.yaml",
            "{scenario: 1, name: kube, seed: %d, cluster: {managers: 3, workers: 3}}"
                .formatted(seed));
    stage = KubeRun.open(scenario.runBy(OrchestratorProfile.KUBERNETES), RunOptions.DEFAULT);
    Tree labels = Tree.of("app", "web");
    // Only a probe notices the fault "unhealthy".
    Tree container =
        Tree.of("name", "web", "image", "nginx").with("readinessProbe.httpGet.port", 80L);
    Tree deployment =
        ApiKind.DEPLOYMENT
            .named("default", "web")
            .with("spec.replicas", (long) REPLICAS)
            .with("spec.selector.matchLabels", labels)
            .with("spec.template.metadata.labels", labels)
            .with("spec.template.spec.containers", List.of(container));
    assertEquals(201, send(ApiRequest.create(ApiKind.DEPLOYMENT, deployment)).code());
    pass(30);
    assertEquals(REPLICAS, readyPods());
  }

  /** Returns why the step had no effect. */
  private Optional<String> act(String step, long seconds) throws ScenarioException {
    Optional<String> problem =
        stage.actStrictly(
            READER.step(scenario.cluster(), step, "at-" + stage.nowNanos(), stage.nowNanos()));
    pass(seconds);
    return problem;
  }

  private void pass(long seconds) {
    stage.runTo(stage.nowNanos() + seconds * Times.SECOND);
  }

  private long readyPods() {
    return send(ApiRequest.get(ApiKind.DEPLOYMENT, "default", "web"))
        .body()
        .number("status.readyReplicas");
  }

  private ApiResult send(ApiRequest request) {
    var result = new CompletableFuture<ApiResult>();
    KubeCluster.of(stage.cluster())
        .software()
        .node("cp1")
        .apiServer()
        .orElseThrow()
        .serve(server -> server.handle(request, result::complete));
    while (!result.isDone()) {
      stage.runTo(stage.nextNanos());
    }
    return result.join();
  }
}
