package dev.swarmsim.simulator.advice.outage;

import static dev.swarmsim.simulator.advice.outage.Replays.assertContains;
import static dev.swarmsim.simulator.advice.outage.Replays.assertVerdict;
import static dev.swarmsim.simulator.advice.outage.Replays.recorded;
import static dev.swarmsim.simulator.advice.outage.Replays.steps;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.kubectl.text.GoYaml;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Imports outages that were recorded from dockerd 20.10 and from the control plane of Kubernetes
 * 1.34, whose kubelets were scripted.
 */
class OutageScenarioTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);

  private static String imported(String events, String cluster) throws IOException {
    return Replays.imported(
        events, Replays.cluster(recorded(cluster)), Optional.empty(), Optional.empty());
  }

  /** Returns an event of Kubernetes, some seconds after the import. */
  private static Tree event(int seconds, String object, String reason, String message) {
    String[] names = object.split(" ", -1);
    String time = Instant.parse("2026-12-31T22:00:00Z").plusSeconds(seconds).toString();
    return Tree.of(
        "apiVersion",
        "v1",
        "firstTimestamp",
        time,
        "involvedObject",
        Tree.of("kind", names[0], "name", names[1], "namespace", "shop"),
        "kind",
        "Event",
        "lastTimestamp",
        time,
        "message",
        message,
        "reason",
        reason);
  }

  private static Tree ofKubelet(int seconds, String reason, String message) {
    return event(seconds, "Node w1", reason, message)
        .put("source", Tree.of("component", "kubelet", "host", "w1"));
  }

  private static Tree pull(int seconds, String pod, String image) {
    return event(seconds, "Pod " + pod, "Pulling", "Pulling image \"" + image + "\"")
        .with("involvedObject.uid", pod + seconds)
        .with("involvedObject.fieldPath", "spec.containers{main}");
  }

  private static Tree list(List<Tree> events) {
    return Tree.of("apiVersion", "v1", "items", events, "kind", "List");
  }

  private String importedEvents(Tree... events) throws IOException {
    return imported(list(List.of(events)).toString(), "before.cluster");
  }

  @ParameterizedTest
  @ValueSource(strings = {"before.swarm", "after.swarm"})
  void swarmsCausesBecomeSteps(String cluster) throws IOException {
    String scenario = imported(recorded("events.txt"), cluster);

    assertEquals(
        List.of(
            "service update --detach --image busybox:missing2 api",
            "crash: node4",
            "crash: node2",
            "restart: node4",
            "crash: node3",
            "restart: node2",
            "restart: node3",
            "node update --availability drain node6",
            "crash: node5"),
        steps(scenario));
    assertContains("there are none without a quorum", scenario);
    assertEquals(cluster.startsWith("after"), scenario.contains("node5 was ready"));
    assertContains("the cause of the election", assertVerdict("undecided", scenario));
  }

  @ParameterizedTest
  @ValueSource(strings = {"before.cluster", "after.cluster"})
  @Tag("slow")
  void controllersActionsDoNotBecomeSteps(String cluster) throws IOException {
    String scenario = imported(recorded("events.json"), cluster);

    assertEquals(
        List.of(
            "scale deployment/web --replicas=5 -n shop",
            "scale statefulset/db --replicas=3 -n shop",
            "set image daemonset/agent main=busybox:v2 -n infra",
            "set image statefulset/db main=busybox:v2 -n shop",
            "set image deployment/web main=busybox:v2 -n shop",
            "crash: w1",
            "drain w2",
            "set image deployment/api main=busybox:missing2 -n shop",
            "uncordon w2",
            "restart: w1",
            "scale deployment/web --replicas=2 -n shop",
            "scale statefulset/db --replicas=1 -n shop"),
        steps(scenario));
    assertContains("of: shop/api, warning: Failed", scenario);
    assertVerdict("passed", scenario);
  }

  @Test
  void usersChangesBecomeStepsAndAutomaticRollbackDoesNot() throws IOException {
    String scenario = imported(recorded("changes.txt"), "changes.swarm");

    assertEquals(
        List.of(
            "service update --detach --image busybox:v2 a",
            "service rollback --detach a",
            "service update --detach --image busybox:missing b",
            "node update --role manager node2",
            "node rm --force node3",
            "service rm a"),
        steps(scenario));
    assertVerdict("passed", scenario);
  }

  @Test
  @Tag("slow")
  void undoRestartAndRemovedNodeBecomeSteps() throws IOException {
    String scenario = imported(recorded("changes.json"), "changes.cluster");

    assertEquals(
        List.of(
            "set image deployment/web main=busybox:missing2 -n shop",
            "set image deployment/api main=busybox:missing2 -n shop",
            "set image deployment/auth main=busybox:missing3 -n shop",
            "scale deployment/cart --replicas=0 -n shop",
            "set image daemonset/agent main=busybox:missing2 -n shop",
            "set image deployment/web main=busybox:v1 -n shop",
            "set image deployment/api main=busybox:v1 -n shop",
            "set image deployment/auth main=busybox:v3 -n shop",
            "scale deployment/cart --replicas=2 -n shop",
            "set image daemonset/agent main=busybox:v1 -n shop",
            "rollout restart statefulset/db -n shop",
            "rollout restart deployment/cart -n shop",
            "rollout restart daemonset/agent -n shop",
            "drain w1",
            "delete node w1 --wait=false"),
        steps(scenario));

    assertVerdict("passed", scenario);
  }

  @Test
  void oldImageIsAnUndoOnlyInAPodThatWasUpdated() throws IOException {
    Tree update = pull(0, "db-1", "busybox:v2");
    Tree eviction = event(50, "Pod db-0", "Killing", "Stopping container main");
    String step = "set image statefulset/db main=busybox:v2 -n shop";

    assertEquals(
        List.of(step), steps(importedEvents(update, eviction, pull(60, "db-0", "busybox:v1"))));
    assertEquals(
        List.of(step, step.replace("v2", "v1")),
        steps(importedEvents(update, pull(60, "db-1", "busybox:v1"))));
  }

  @Test
  void deploymentThatIsChangedAtZeroIsScaledUpAgain() throws IOException {
    String scenario =
        importedEvents(
            event(
                0,
                "Deployment web",
                "ScalingReplicaSet",
                "Scaled down replica set web-6cdf444646 from 3 to 0"),
            event(
                60,
                "Deployment web",
                "ScalingReplicaSet",
                "Scaled up replica set web-b from 0 to 2"),
            pull(61, "web-b-c", "busybox:v2"));

    assertEquals(
        List.of(
            "scale deployment/web --replicas=0 -n shop",
            "set image deployment/web main=busybox:v2 -n shop",
            "scale deployment/web --replicas=2 -n shop"),
        steps(scenario));
  }

  @Test
  void recreateBeginsWhenTheOldPodsAreStopped() throws IOException {
    // The import is from 01:17.
    int start = 4 * 3600;
    Tree events =
        list(
            List.of(
                event(
                    start,
                    "Deployment cart",
                    "ScalingReplicaSet",
                    "Scaled down replica set cart-75ff78899d from 3 to 0"),
                event(
                    start + 31,
                    "Deployment cart",
                    "ScalingReplicaSet",
                    "Scaled up replica set cart-b from 0 to 3")));

    String scenario = imported(events.toString(), "changes.cluster");

    assertEquals(List.of("rollout restart deployment/cart -n shop"), steps(scenario));
    assertContains("02:00:00Z Deployment shop/cart", scenario);
  }

  @Test
  void formOrderAndRepetitionOfDockersEventsDoNotMatter() throws IOException {
    String expected = imported(recorded("events.txt"), "before.swarm");
    var lines =
        new ArrayList<>((recorded("events.txt") + recorded("events.jsonl")).lines().toList());
    Collections.shuffle(lines, new SplittableRandom(SEED));
    String indented = Json.pretty(recorded("events.jsonl").lines().map(Json::parse).toList());

    assertEquals(expected, imported("\ufeff" + String.join("\r\n", lines), "before.swarm"));
    assertEquals(expected, imported(indented, "before.swarm"));
  }

  @Test
  void formOrderAndRepetitionOfKubectlsEventsDoNotMatter() throws IOException {
    Tree lost = event(0, "Node w1", "NodeNotReady", "");
    Tree back = ofKubelet(90, "NodeReady", "");
    String expected = importedEvents(lost, back);
    String watched = Tree.of("object", back, "type", "ADDED") + "\n" + lost;

    assertContains("{at: 1m, isolate: w1, for: 2m18s}", expected);
    assertContains("{time: 1m48s, that: \"node(w1) == down and up(w1)\"}", expected);
    assertEquals(expected, imported(GoYaml.of(list(List.of(back, lost, back))), "before.cluster"));
    assertEquals(
        expected, imported(watched.replace("involvedObject", "regarding"), "before.cluster"));
  }

  @Test
  void eventsThatAreCutOffAreUsedAndNamed() throws IOException {
    String json =
        list(List.of(
                event(0, "Node w1", "NodeNotReady", ""), event(9, "Node w2", "NodeNotReady", "")))
            .toString();
    String text = recorded("events.txt").strip();

    String cluster = imported(json.substring(0, json.length() - 30), "before.cluster");
    String swarm = imported(text.substring(0, text.length() - 9), "before.swarm");

    assertEquals(List.of("crash: w1"), steps(cluster));
    assertContains("damaged or cut off", cluster);
    assertFalse(steps(swarm).contains("crash: node5"));
    assertContains("cut off at line 31", swarm);
  }

  @Test
  void missingBeginningIsNamed() throws IOException {
    String yaml =
        GoYaml.of(
            list(
                List.of(
                    event(0, "Node w1", "NodeNotReady", ""),
                    event(9, "Node w2", "NodeNotReady", ""))));

    String scenario = imported(yaml.substring(yaml.indexOf("  lastTimestamp")), "before.cluster");

    assertEquals(List.of("crash: w2"), steps(scenario));
    assertContains("cut off at lines 1, 2, 3", scenario);
  }

  @Test
  void startOfAKubeletIsNoSecondFailure() throws IOException {
    String scenario =
        importedEvents(
            event(0, "Node w1", "NodeNotReady", ""),
            ofKubelet(60, "Starting", "Starting kubelet."),
            ofKubelet(61, "Rebooted", ""),
            ofKubelet(62, "NodeNotReady", ""),
            ofKubelet(72, "NodeReady", ""));

    assertEquals(List.of("crash: w1", "restart: w1"), steps(scenario));
    assertContains("node(w1) == ready", scenario);
  }

  @ParameterizedTest
  @ValueSource(strings = {"to 1", "to 1 from 3", "from 3 to 1"})
  void scalingIsReadInTheWordsOfEachVersion(String sizes) throws IOException {
    String scenario =
        importedEvents(
            event(
                0,
                "Deployment web",
                "ScalingReplicaSet",
                "Scaled down replica set web-6cdf444646 " + sizes));

    assertEquals(List.of("scale deployment/web --replicas=1 -n shop"), steps(scenario));
    assertContains("no effect to check", assertVerdict("undecided", scenario));
  }

  @Test
  void textOfAnEventStaysText() throws IOException {
    String text = "x\nverdict:\u2028<b>$HOME'\u001b";
    String scenario =
        importedEvents(
            event(0, "Node " + text, "NodeNotReady", ""),
            event(0, "Pod p", text, text),
            event(1, "Pod db-0", "Pulling", "Pulling image \"a --all\"")
                .with("involvedObject.fieldPath", "spec.containers{main}"),
            event(2, "Node w1", "NodeNotReady", text));

    assertEquals(List.of("crash: w1"), steps(scenario));
    assertContains("not in the import: x verdict: <b>$HOME'\n", scenario);
    assertVerdict("passed", scenario);
  }

  @Test
  void effectThatComesEarlyOrNeverFailsTheRun() throws IOException {
    String scenario = importedEvents(event(0, "Node w1", "NodeNotReady", ""));

    assertContains("s earlier", assertVerdict("failed", scenario.replace("at: 1m,", "at: 9s,")));
    assertContains(
        "did not happen", assertVerdict("failed", scenario.replace("crash: w1", "crash: w2")));
  }

  @Test
  void seenHasNoLossThatFollowsOnlyFromAGuess() throws IOException {
    ScenarioSpec scenario = Replays.parse(importedEvents(event(0, "Node w1", "NodeNotReady", "")));

    assertEquals(
        List.of("node(w1) == down"),
        scenario.seen().stream().map(effect -> effect.that().text()).toList());
    assertEquals(List.of(), scenario.seenEvents());
  }

  @Test
  void warningWithoutACauseIsNamedWithoutItsMessage() throws IOException {
    String scenario =
        importedEvents(
            event(0, "Node w1", "NodeNotReady", ""),
            event(9, "Pod db-0", "FailedKillPod", "hunter2").put("type", "Warning"));

    assertContains("shop/db: FailedKillPod", assertVerdict("undecided", scenario));
    assertFalse(scenario.contains("hunter2"));
  }

  @Test
  void replayThatPassesWithoutItsCausesIsUndecided() {
    ScenarioSpec draft =
        Replays.parse(
            """
            scenario: 1
            name: idle
            replay: true
            ends: 2m
            cluster: {managers: 1, workers: 1}
            steps: [{at: 1m, crash: w1}]
            expect: {seen: [{time: 1m, that: time > 1m}]}
            """);

    ScenarioSpec tried = new OutageTrials(_ -> {}, () -> false).best(draft);

    assertContains(
        "it has tested nothing", assertVerdict("undecided", ScenarioWriter.write(tried)));
  }

  @Test
  void kubeletThatStartsOnACordonedNodeDoesNotUncordonIt() throws IOException {
    String scenario =
        importedEvents(
            ofKubelet(0, "NodeNotSchedulable", ""),
            ofKubelet(60, "NodeNotSchedulable", ""),
            ofKubelet(60, "NodeSchedulable", ""),
            ofKubelet(120, "NodeSchedulable", ""));

    assertEquals(List.of("cordon w1", "uncordon w1"), steps(scenario));
    assertContains("{at: 3m, kubectl: uncordon w1}", scenario);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"verb\": \"ADDED\", \"event\": EVENT}",
        "{\"hits\": {\"hits\": [{\"_source\": EVENT}]}}",
        "{\"values\": [[\"17\", QUOTED]]}",
        "2026-12-31T22:00:00Z {job=\"events\"} EVENT"
      })
  void eventsAreFoundInAnyEnvelope(String envelope) throws IOException {
    Map<String, List<String>> events =
        Map.of(
            "before.cluster",
            List.of(event(0, "Node w1", "NodeNotReady", "}").toString()),
            "before.swarm",
            recorded("events.jsonl").lines().limit(4).toList());

    for (String cluster : events.keySet()) {
      List<String> wrapped =
          events.get(cluster).stream()
              .map(one -> envelope.replace("EVENT", one).replace("QUOTED", Json.compact(one)))
              .toList();
      assertEquals(
          imported(String.join("\n", events.get(cluster)), cluster),
          imported(String.join("\n", wrapped), cluster));
    }
  }

  @Test
  void sinceAndUntilSelectOneOutage() throws IOException {
    String scenario =
        Replays.imported(
            recorded("events.txt"),
            Replays.cluster(recorded("after.swarm")),
            Optional.of(Instant.parse("2026-12-31T20:48:40Z")),
            Optional.of(Instant.parse("2026-12-31T20:49:00Z")));

    assertEquals(List.of("crash: node4"), steps(scenario));
    assertVerdict("passed", scenario);
  }

  @Test
  void laterImportLosesNoWarningFromBeforeTheFirstCause() throws IOException {
    ImportedCluster cluster = Replays.cluster(recorded("kubelets/cut-cable.cluster.gz"));
    Tree warning =
        event(0, "Pod db-0", "FailedKillPod", "")
            .put("type", "Warning")
            .put("firstTimestamp", "2027-01-03T00:45:00Z");
    Tree lost =
        event(0, "Node w1", "NodeNotReady", "").put("firstTimestamp", "2027-01-03T00:48:00Z");

    assertContains(
        "warning: FailedKillPod",
        Replays.imported(warning + "\n" + lost, cluster, Optional.empty(), Optional.empty()));
  }

  @Test
  void whatHitsAllPodsIsAimedAtTheirWorkload() throws IOException {
    Tree first = event(0, "Pod db-0", "Started", "");

    assertEquals(List.of("die: shop/db-0"), steps(importedEvents(first)));
    assertEquals(
        List.of("die: shop/db"), steps(importedEvents(first, event(3, "Pod db-1", "Started", ""))));
  }

  @Test
  void containersOfASwarmShowWhyAReleaseFailed() throws IOException {
    String scenario = imported(recorded("containers.txt"), "containers.swarm");

    assertContains("app:2: {exits: {after: 2s, code: 3}}", scenario);
    assertContains("app:3: {health: {fails: 1", scenario);
    assertContains("die: cc.1, code: 137", scenario);
    // The real update of b reached its second replica before it paused, and the simulated does not.
    String report = assertVerdict("undecided", scenario);
    assertContains("b: unhealthy: in the simulation", report);
    assertFalse(report.contains("die: in the simulation"), report);
  }

  @Test
  void warningThatBeganBeforeTheReplayIsADoubt() throws IOException {
    Tree loop =
        event(0, "Pod db-0", "BackOff", "Back-off restarting failed container")
            .put("firstTimestamp", "2026-12-30T00:00:00Z");

    assertContains("BackOff of shop/db-0 began before the replay", importedEvents(loop));
  }

  @Test
  void startAfterDroppedWarningsProvesNoRecovery() throws IOException {
    Tree loop =
        event(0, "Pod db-0", "BackOff", "Back-off restarting failed container")
            .put("lastTimestamp", "2026-12-31T22:04:00Z");
    Tree start = event(300, "Pod db-0", "Started", "");

    assertContains("its crash loop is not known", importedEvents(loop.put("count", 25L), start));
    assertFalse(importedEvents(loop.put("count", 20L), start).contains("doubts:"));
  }
}
