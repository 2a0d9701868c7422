package dev.swarmsim.simulator.advice.outage;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.kube.imported.ClusterCollector;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Lets a simulated cluster have an outage, and replays that from nothing but its events. */
@Tag("slow")
class SimulatedOutagesTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final Instant BEFORE = VirtualClock.EPOCH.plusSeconds(60);
  private static final Instant AFTER = VirtualClock.EPOCH.plusSeconds(300);

  private static final String SCENARIO =
      """
      scenario: 1
      name: original
      ends: 5m
      cluster: {orchestrator: kubernetes, control-planes: 1, workers: 3}
      images:
        shop:crash: {exits: {after: 0s, code: 1}}
        shop:late: {exits: {after: 15s, code: 1}}
        shop:sick: {health: {fails: 1}}
        shop:gone: {missing: true}
      files:
        app.yaml: |
          apiVersion: apps/v1
          kind: KIND
          metadata: {name: app}
          spec:
            REPLICAS
            selector: {matchLabels: {app: app}}
            template:
              metadata: {labels: {app: app}}
              spec:
                terminationGracePeriodSeconds: 2
                containers:
                  - name: main
                    image: shop:1
                    readinessProbe: {httpGet: {port: 80}, periodSeconds: 5, initialDelaySeconds: 2}
                    livenessProbe: {httpGet: {port: 80}}
      steps:
        - {at: 10s, kubectl: apply -f app.yaml}
      """;

  private static String patch(String template) {
    return "kubectl: "
        + Json.compact(
            "patch KIND/app -p '{\"spec\": {\"template\": " + template.replace('\'', '"') + "}}'");
  }

  private static String annotation(String key, String value) {
    return patch("{'metadata': {'annotations': {'swarmsim.dev/" + key + "': '" + value + "'}}}");
  }

  static List<Arguments> outages() {
    String image = "kubectl: set image KIND/app main=shop:";
    String undo = "kubectl: rollout undo KIND/app";
    String container = "{'spec': {'containers': [{'name': 'main', SETTING}]}}";
    String tooLarge =
        patch(container.replace("SETTING", "'resources': {'requests': {'cpu': '90'}}"));
    var all = new ArrayList<Arguments>();
    for (String release :
        List.of(
            image + "crash",
            image + "gone",
            annotation("exits", "1"),
            annotation("health", "readiness fails"),
            patch(container.replace("SETTING", "'envFrom': [{'secretRef': {'name': 'key'}}]")))) {
      all.add(Arguments.of("Deployment", List.of(release, undo)));
      all.add(Arguments.of("DaemonSet", List.of(release, undo)));
      all.add(Arguments.of("StatefulSet", List.of(release, undo, "kubectl: delete pod app-2")));
    }
    all.add(Arguments.of("StatefulSet", List.of(tooLarge, undo, "kubectl: delete pod app-2")));
    all.add(Arguments.of("StatefulSet", List.of("kubectl: delete pod app-1")));
    for (List<String> steps :
        List.of(
            List.of(image + "crash", image + "2"),
            List.of(image + "late", undo),
            List.of(image + "sick", undo),
            List.of(tooLarge, undo),
            List.of(annotation("health", "liveness fails"), undo),
            List.of(annotation("health", "readiness passes after 40s")),
            List.of(patch("{'spec': {'nodeSelector': {'disk': 'ssd'}}}")),
            List.of(
                "kubectl: annotate pods --all swarmsim.dev/health='readiness fails'",
                "kubectl: annotate pods --all swarmsim.dev/health-"),
            List.of("hang: app.1"),
            List.of("die: app.2"),
            List.of("isolate: w1, for: 2m"),
            List.of("kill: w1, process: kubelet, for: 2m"))) {
      all.add(Arguments.of("Deployment", steps));
    }
    return all;
  }

  private static String saved(ScenarioRun run, ApiKind... kinds) {
    ObjectCache objects = KubeCluster.of(run.stage().cluster()).software().objects();
    return Tree.of(
            "apiVersion",
            "v1",
            "items",
            Stream.of(kinds).flatMap(kind -> objects.all(kind).stream()).toList(),
            "kind",
            "List")
        .toString();
  }

  private static ClusterFile importOf(ScenarioRun run, Instant time) {
    var collector = new ClusterCollector();
    collector.read("saved", saved(run, ApiKind.values()));
    return ClusterFile.of(collector.capture(time));
  }

  @ParameterizedTest
  @MethodSource("outages")
  void replayHasTheDowntimeOfTheOriginal(String kind, List<String> steps) {
    var text =
        new StringBuilder(
            SCENARIO.replace("REPLICAS", kind.equals("DaemonSet") ? "" : "replicas: 3"));
    for (int i = 0; i < steps.size(); i++) {
      text.append("  - {at: %ss, %s}\n".formatted(List.of(90, 170, 175).get(i), steps.get(i)));
    }
    ScenarioRun run =
        ScenarioRun.open(
            Replays.parse(text.toString().replace("KIND", kind)),
            RunOptions.DEFAULT.withSeed(SEED));
    while (run.stage().nowNanos() < 60 * SECOND_NANOS) {
      run.step();
    }
    ClusterFile before = importOf(run, BEFORE);
    Map<String, Long> original = Replays.downtime(run);

    for (ClusterFile cluster : List.of(before, importOf(run, AFTER))) {
      String replay =
          Replays.imported(
              saved(run, ApiKind.EVENT), cluster, Optional.of(BEFORE), Optional.of(AFTER));

      Replays.assertVerdict("passed", replay);
      Map<String, Long> replayed =
          Replays.downtime(ScenarioRun.open(Replays.parse(replay), RunOptions.DEFAULT));
      for (String key : List.of("default/app", "default/app none")) {
        // The beginning and the end may each be off by the period of a heartbeat or probe.
        assertTrue(
            Math.abs(original.getOrDefault(key, 0L) - replayed.getOrDefault(key, 0L)) <= 20,
            original + " " + replayed + " " + Replays.steps(replay));
      }
    }
  }
}
