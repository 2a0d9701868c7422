package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A skipped period of Kubernetes ends as the same period does when it is played in full. */
final class KubeQuietTimeTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 0);

  /** They miss one of two equally likely outcomes in one of a thousand cases. */
  private static final int TIMINGS = 10;

  /** Each pod has a node of its own choice, or fits only one, so no tie decides. */
  private static final List<String> WORKLOADS =
      List.of(
          pod(
              "image: nginx, readinessProbe: {httpGet: {port: 80}}, livenessProbe: {tcpSocket:"
                  + " {port: 80}}"),
          pod("image: busybox, command: [sleep, '1130']"),
          pod(
              "image: busybox, command: [sh, -c, 'touch /ok; sleep 2000; rm /ok; sleep 999999'],"
                  + " readinessProbe: {exec: {command: [test, -f, /ok]}}"),
          pod("image: sickly, livenessProbe: {httpGet: {port: 80}}"),
          "{apiVersion: v1, kind: Pod, metadata: {name: NAME, annotations: {swarmsim.dev/health:"
              + " fails after 35m}}, spec: {nodeName: w1, containers: [{name: c, image: nginx,"
              + " readinessProbe: {httpGet: {port: 80}}}]}}",
          "{apiVersion: v1, kind: Pod, metadata: {name: NAME}, spec: {nodeName: w1, volumes:"
              + " [{name: v, configMap: {name: late, optional: true}}], containers: [{name: c,"
              + " image: nginx, volumeMounts: [{name: v, mountPath: /v}], livenessProbe: {exec:"
              + " {command: [test, '!', -f, /v/stop]}}}], restartPolicy: Never}}",
          "{apiVersion: batch/v1, kind: CronJob, metadata: {name: NAME}, spec: {schedule: '*/17 * *"
              + " * *', jobTemplate: {spec: {template: {spec: {nodeName: w1, restartPolicy: Never,"
              + " containers: [{name: c, image: busybox, command: [sleep, '20']}]}}}}}}",
          preferringW2("Deployment"),
          preferringW2("StatefulSet"));

  private static final List<String> FAULTS =
      List.of(
          "crash: w2",
          "crash: w2, for: 9m",
          "crash: w2, for: 3m",
          "shutdown: w2, for: 20m",
          "isolate: w2, for: 4m",
          "isolate: w2, for: 20m",
          "isolate: cp1, for: 9m",
          "crash: cp1, for: 7m",
          "crash: managers, for: 12m",
          "kill: cp1, process: etcd, for: 8m",
          "kill: w2, process: kubelet, for: 8m",
          "pause: w2, for: 9m",
          "pause: cp1, for: 5m",
          "firewall: cp1, port: 6443, for: 9m",
          "kubectl: drain w2");

  private static String pod(String container) {
    return "{apiVersion: v1, kind: Pod, metadata: {name: NAME}, spec: {nodeName: w1, containers: [{name: c, %s}]}}"
        .formatted(container);
  }

  private static String preferringW2(String kind) {
    return "{apiVersion: apps/v1, kind: %s, metadata: {name: NAME}, spec: {replicas: 2, selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: {app: NAME}}, spec: {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w2]}]}}]}}, containers: [{name: c, image: nginx}]}}}}"
        .formatted(kind);
  }

  private static String randomScenario(RandomGenerator random) {
    var text =
        new StringBuilder(
            """
            seed: %d
            cluster: {orchestrator: kubernetes, managers: %d, workers: 2}
            images: {sickly: {health: {unhealthy-after: 23m}}}
            steps:
            """
                .formatted(random.nextInt(1000), 1 + 2 * random.nextInt(2)));
    for (int i = 0; i < WORKLOADS.size(); i++) {
      if (random.nextBoolean()) {
        text.append(
            "- {at: 10s, kubectl: \"create -f - <<< \\\"%s\\\"\"}\n"
                .formatted(WORKLOADS.get(i).replace("NAME", "s" + i)));
      }
    }
    return text.append(
            "- {at: %dm, %s}\n"
                .formatted(random.nextInt(3, 9), FAULTS.get(random.nextInt(FAULTS.size()))))
        .append("- {at: 31m, kubectl: create configmap late --from-literal stop=1}\n")
        .toString();
  }

  /** A cluster that has run for some time, with each change of a pod's or a node's state. */
  private record Run(WorldStage stage, Map<String, List<Long>> changes, long skippedNanos) {
    static Run of(String text, long endNanos, boolean skips) throws ScenarioException {
      return of(text, endNanos, skips, 0);
    }

    static Run of(String text, long endNanos, boolean skips, int timing) throws ScenarioException {
      ScenarioSpec scenario = KubeRun.READER.read("test", "scenario: 1\nname: quiet\n" + text);
      WorldStage stage = KubeRun.open(scenario, RunOptions.DEFAULT);
      if (timing > 0) {
        stage.cluster().shuffle(timing);
      }
      var changes = new TreeMap<String, List<Long>>();
      KubeCluster.of(stage.cluster())
          .onCommit(change -> {
            String state = state(change.after());
            if (!state.isEmpty() && !state.equals(state(change.before()))) {
              changes.computeIfAbsent(state, _ -> new ArrayList<>()).add(change.timeNanos());
            }
          });
      stage.schedule(scenario.steps());
      var skipped = new AtomicLong();
      if (skips) {
        stage.cluster().skipUntil(endNanos, skipped::set);
      }
      stage.runTo(endNanos);
      return new Run(stage, changes, skipped.get());
    }

    /** Leaves out generated names, which depend on the number of heartbeats. */
    private static String state(Tree object) {
      return switch (object.text("kind")) {
        case "Node" -> object.name() + " ready: " + Conditions.holds(object, "Ready");
        case "Pod" ->
            "%s on %s: %s, ready: %s, deleted: %s, restarts: %s"
                .formatted(
                    PodHost.workload(object),
                    Pods.node(object),
                    Pods.phase(object),
                    Pods.isReady(object),
                    object.isDeleting(),
                    object.trees("status.containerStatuses").stream()
                        .mapToLong(one -> one.number("restartCount"))
                        .sum());
        default -> "";
      };
    }

    ObjectCache objects() {
      return KubeCluster.of(stage.cluster()).software().objects();
    }

    List<String> ending() {
      return Stream.of(ApiKind.NODE, ApiKind.POD)
          .flatMap(kind -> objects().all(kind).stream())
          .map(Run::state)
          .sorted()
          .toList();
    }

    long lastNanos(String state) {
      return changes.getOrDefault(state, List.of(0L)).getLast();
    }
  }

  /**
   * A fault can start a race, such as which of two nodes returns first. Only then may a skipped run
   * differ from the played one, and only as a played run with other timings does.
   *
   * @return whether other timings were needed
   */
  private static boolean assertEndAlike(long seed) throws ScenarioException {
    String text = randomScenario(new SplittableRandom(seed));
    Run skipped = Run.of(text, 44 * Times.MINUTE, true);
    Run played = Run.of(text, 44 * Times.MINUTE, false);
    boolean raced = !played.ending().equals(skipped.ending());
    for (int timing = 1; timing <= TIMINGS && !played.ending().equals(skipped.ending()); timing++) {
      // Fixed timeouts set the phase of a kubelet's retries, so a fault also ends a little later.
      String later = text.replaceFirst("(for: [0-9]+m)", "$1" + timing + "s");
      played = Run.of(later, 44 * Times.MINUTE, false, timing);
    }
    String context = "seed " + seed + "\n" + text;

    assertEquals(played.ending(), skipped.ending(), context);
    assertTrue(skipped.stage().events() < played.stage().events(), context);
    for (String state : played.ending()) {
      // The phases of heartbeats differ. The longest that matters is the 60 s of a volume's resync
      // or of a watch's back-off, and a probe's 10 s can add to it.
      long apartNanos = Math.abs(played.lastNanos(state) - skipped.lastNanos(state));
      assertTrue(
          !state.contains(" on ") || apartNanos <= 70 * Times.SECOND,
          () -> "%s is %d s apart; %s".formatted(state, apartNanos / Times.SECOND, context));
    }
    return raced;
  }

  @Tag("slow")
  @Test
  void skippedAndPlayedPeriodsEndAlike() throws ScenarioException {
    int seeds = Integer.getInteger("swarmsim.seeds", 12);
    var raced = new ArrayList<Long>();
    for (long seed = SEED; seed < SEED + seeds; seed++) {
      if (assertEndAlike(seed)) {
        raced.add(seed);
      }
    }
    // About a fifth of the faults cut off both workers, and at most half of these races end
    // otherwise.
    assertTrue(raced.size() <= Math.max(1, seeds / 10), "these seeds need other timings: " + raced);
  }

  @Test
  void tolerationOfALostNodeIsSkippedAndEndsOnTime() throws ScenarioException {
    Run run =
        Run.of(
            """
            cluster: {orchestrator: kubernetes, managers: 3, workers: 2}
            steps:
            - {at: 5s, kubectl: create deployment web --image nginx --replicas 2}
            - {at: 10s, crash: w2}
            """,
            10 * Times.MINUTE,
            true);

    long toleratedNanos =
        run.lastNanos("web on w2: Running, ready: false, deleted: true, restarts: 0")
            - run.lastNanos("w2 ready: false");
    assertEquals(300, toleratedNanos / Times.SECOND);
    assertTrue(run.skippedNanos() > 8 * Times.MINUTE, () -> "skipped " + run.skippedNanos());
  }

  @Test
  void ninetyDaysTakeMinutesAndOutlastAllEvents() throws ScenarioException {
    long endNanos = TimeUnit.DAYS.toNanos(90);
    Run run =
        Run.of(
            """
            cluster: {orchestrator: kubernetes, managers: 3, workers: 2}
            clocks: {drift: 200ppm}
            steps:
            - {at: 5s, kubectl: create deployment web --image nginx --replicas 2}
            - {at: 1d, isolate: w2}
            """,
            endNanos,
            true);

    assertEquals(List.of(), List.copyOf(run.objects().all(ApiKind.EVENT)));
    assertEquals(
        2,
        run.ending().stream()
            .filter(state -> state.startsWith("web on w1: Running, ready: true"))
            .count());
    assertTrue(
        endNanos - run.skippedNanos() < 30 * Times.MINUTE,
        () -> "played " + (endNanos - run.skippedNanos()));
  }

  @Test
  void clusterWithoutQuorumIsQuietAndRecovers() throws ScenarioException {
    Run run =
        Run.of(
            """
            cluster: {orchestrator: kubernetes, managers: 3, workers: 1}
            steps: [{at: 1m, crash: [cp1, cp2], for: 10h}]
            """,
            TimeUnit.HOURS.toNanos(11),
            true);

    assertTrue(run.ending().stream().allMatch(state -> state.endsWith("ready: true")));
    assertTrue(
        run.skippedNanos() > TimeUnit.HOURS.toNanos(8), () -> "skipped " + run.skippedNanos());
  }

  @Test
  void leasesStillFillASmallQuota() throws ScenarioException {
    Run run =
        Run.of(
            """
            cluster: {orchestrator: kubernetes, managers: 1, workers: 1}
            steps: [{at: 10s, etcd-quota: 160k}]
            """,
            10 * Times.MINUTE,
            true);

    assertTrue(new EtcdSpace(KubeCluster.of(run.stage().cluster()).software()).isAlarmed());
  }
}
