package dev.swarmsim.kubernetes.scheduling;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.boundClaim;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.boundVolume;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.claim;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.deleted;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.failure;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.labelled;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.node;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.pod;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.ready;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.storageClass;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.volume;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.words;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.controller.Sync;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.StorageRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks bindings, assumed pods, and which changes wake a pod that did not fit. */
class PodSchedulerTest {
  private static final String WHOLE = "containers: [{name: c, resources: {requests: {cpu: '2'}}}]";
  private static final String LATE = "storageClassName: late";

  private final Sync sync = new Sync(new PodScheduler()).given(node("a", ""));

  private List<String> bindings() {
    return sync.requests(ApiRequest.Verb.CREATE, ApiKind.POD).stream()
        .map(request -> request.name() + "@" + request.tree().text("target.name"))
        .toList();
  }

  @Test
  void podIsBoundWithItsUidAndThenTheSchedulerIsIdle() {
    assertEquals(List.of(), sync.takeQueued());
    assertEquals(List.of(""), sync.given(pod("p", "")).takeQueued());
    assertEquals(
        List.of("Scheduled: Successfully assigned default/p to a"),
        sync.run("").succeed().events());
    assertEquals("uid-p", sync.requests().getFirst().tree().uid());
    assertEquals(Long.MAX_VALUE, sync.againNanos());
  }

  @Test
  void gatedForeignAndDeletedPodsAreLeftAlone() {
    sync.given(
        pod("gated", "schedulingGates: [{name: g}]"),
        pod("foreign", "schedulerName: other"),
        pod("gone", ""),
        deleted(pod("gone", "")));
    assertEquals(List.of(), sync.run("").summary());
    sync.given(pod("gated", "")).run("");
    assertEquals(words("gated@a"), bindings());
  }

  @Test
  void assumedPodHoldsItsRoomWhileTheCacheShowsNoNode() {
    sync.given(pod("first", WHOLE)).run("").succeed();
    sync.given(labelled(pod("first", WHOLE), "changed"), pod("second", WHOLE)).pass(60).run("");
    assertEquals(List.of("UPDATE pods second/status"), sync.summary());
  }

  @Test
  void bindingWithAnUnknownOutcomeKeepsItsRoomAndItsNode() {
    sync.given(pod("first", WHOLE)).run("").answer(_ -> failure(504));
    assertEquals(List.of(), sync.events());
    sync.given(pod("second", WHOLE)).run("");
    assertEquals(List.of(), bindings());
    assertEquals(Times.SECOND, sync.againNanos());
    sync.given(node("larger", "status: {allocatable: {cpu: '64'}}")).pass(1).run("");
    assertEquals(words("first@a second@larger"), bindings());
  }

  @Test
  void podThatGivesUpItsAssumedNodeWakesTheOthers() {
    sync.given(
            node("a", "").withLabel("disk", "fast"),
            pod("first", WHOLE + ", nodeSelector: {disk: fast}"))
        .run("");
    sync.answer(_ -> failure(504)).given(node("a", ""), pod("second", WHOLE)).run("").succeed();
    sync.pass(1).run("");
    assertEquals(words("second@a"), bindings());
  }

  @Test
  void unschedulablePodSaysWhyOnceAndIsRetriedIfThatFails() {
    String message =
        "0/2 nodes are available: 1 Insufficient cpu, 1 node(s) were unschedulable. no new claims"
            + " to deallocate, preemption: 0/2 nodes are available: 1 No preemption victims found"
            + " for incoming pod, 1 Preemption is not helpful for scheduling.";
    sync.given(
            node("b", "spec: {unschedulable: true}"),
            pod("full", WHOLE + ", nodeName: a"),
            pod("p", WHOLE))
        .run("");
    Tree reported = sync.requests().getFirst().tree();
    assertEquals(message, Conditions.find(reported, "PodScheduled").text("message"));
    sync.answer(_ -> failure(409)).given(reported).pass(1).run("");
    assertEquals(List.of("FailedScheduling: " + message), sync.events());
    assertEquals(List.of(), sync.summary());
  }

  @Test
  void messageNamesAnObstacleUnexaminedNodesOrAnEmptyCluster() {
    String pinned =
        "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
            + " {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values:"
            + " [gone]}]}]}}}";
    sync.given(pod("p", ClaimFilterTest.uses("data")), pod("q", pinned)).run("");
    assertEquals(
        "FailedScheduling: 0/1 nodes are available: persistentvolumeclaim \"data\" not found. not"
            + " found",
        sync.events().getFirst());
    assertTrue(
        sync.events().getLast().contains(": 1 node(s) didn't satisfy plugin(s) [NodeAffinity]. "));
    assertEquals(
        "FailedScheduling: no nodes available to schedule pods",
        sync.removed(node("a", "")).run("").events().getFirst());
  }

  static Stream<Arguments> changes() {
    Tree other = labelled(pod("other", WHOLE + ", nodeName: a"), "db");
    String near =
        PodAffinityTest.required("podAffinity", PodAffinityTest.term(Nodes.HOSTNAME, "cache", ""));
    String picky = "nodeSelector: {disk: fast}";
    Tree cache = labelled(pod("cache", "nodeName: a"), "cache");
    Tree finished = other.with("status.phase", "Succeeded");
    return Stream.of(
        Arguments.of("a new node", WHOLE, node("b", ""), true),
        Arguments.of("a node's heartbeat", WHOLE, ready(node("a", ""), "Unknown"), false),
        Arguments.of("a finished pod", WHOLE, finished, true),
        Arguments.of("a pod that only begins to leave", WHOLE, deleted(other), false),
        Arguments.of("a pod's labels", WHOLE, labelled(other, "cache"), true),
        Arguments.of("a new pod", WHOLE, cache, false),
        Arguments.of("a new companion", near, cache, true),
        Arguments.of("a companion that leaves", near, finished, true),
        Arguments.of("room, if the labels are wrong", picky, finished, false),
        Arguments.of(
            "its own spec", picky, pod("p", picky + ", tolerations: [{operator: Exists}]"), true),
        Arguments.of("its claim", ClaimFilterTest.uses("data"), claim("data", ""), true),
        Arguments.of("a volume", ClaimFilterTest.uses("data"), volume("data", ""), true),
        Arguments.of("storage that it does not use", WHOLE, claim("data", ""), false),
        Arguments.of("a new namespace", near, Sync.object(ApiKind.NAMESPACE, "new", ""), false),
        Arguments.of(
            "a namespace's labels",
            near,
            labelled(Sync.object(ApiKind.NAMESPACE, "default", ""), "x"),
            true));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("changes")
  void parkedPodIsWokenOnlyByAChangeThatCouldHelp(
      String claim, String spec, Tree change, boolean woken) {
    sync.given(
        Sync.object(ApiKind.NAMESPACE, "default", ""),
        labelled(pod("other", WHOLE + ", nodeName: a"), "db"),
        pod("p", spec));
    sync.run("").succeed().takeQueued();
    assertEquals(woken, !sync.given(change).takeQueued().isEmpty(), claim);
  }

  @Test
  void twoPodsReserveDifferentVolumesAndAreBoundAfterTheirClaims() {
    sync.given(
        storageClass("late", VolumeMatching.NO_PROVISIONER),
        volume("one", LATE),
        volume("two", LATE),
        claim("one", LATE),
        claim("two", LATE),
        pod("p", ClaimFilterTest.uses("one")),
        pod("q", ClaimFilterTest.uses("two")));
    assertEquals(
        List.of("UPDATE persistentvolumes one", "UPDATE persistentvolumes two"),
        sync.run("").summary());
    sync.answer(request -> failure(request.name().equals("one") ? 200 : 409));
    sync.given(boundVolume("one", LATE), boundClaim("one", LATE)).run("");
    assertEquals(List.of("CREATE pods p/binding"), sync.summary());
    assertEquals(List.of("UPDATE persistentvolumes two"), sync.pass(1).run("").summary());
  }

  @Test
  void provisionerIsAskedOnceForTheChosenNode() {
    sync.given(
        storageClass("late", "disks"), claim("data", LATE), pod("p", ClaimFilterTest.uses("data")));
    sync.run("").answer(_ -> failure(409)).pass(1).run("").succeed();
    Tree asked = sync.requests().getFirst().tree();
    assertEquals("a", asked.annotations().value(StorageRules.SELECTED_NODE));
    assertEquals(List.of(), sync.pass(60).run("").summary());
    assertEquals(List.of(), sync.given(asked).run("").summary());
  }

  @ParameterizedTest
  @CsvSource({"10, 100", "200, 100", "1000, 420", "5000, 500", "10000, 500"})
  void shareOfScoredNodesShrinksInALargeCluster(int nodes, int scored) {
    assertEquals(scored, PodScheduler.enoughNodes(nodes));
  }

  @Test
  void searchStopsAtAHundredNodesAndTheNextOneContinuesThere() {
    Tree small = node("a", "");
    IntStream.range(100, 249).forEach(i -> sync.given(small.with("metadata.name", "n" + i)));
    sync.given(
        node("n199", "status: {allocatable: {cpu: '64', memory: 64Gi}}"),
        node("n100", "status: {allocatable: {cpu: '8', memory: 8Gi}}"));
    sync.given(pod("p", ""), pod("q", "")).run("");
    assertEquals(words("p@n100 q@n199"), bindings());
  }

  @Test
  void oneSyncBindsAtMostAHundredPods() {
    IntStream.range(0, 101).forEach(i -> sync.given(pod("p" + i, "")));
    assertEquals(100, sync.run("").requests().size());
    assertEquals(0, sync.againNanos());
  }

  @Test
  void podWaitsUntilItsTerminatingRivalIsGone() {
    Tree rival = labelled(pod("old", "nodeName: a"), "web");
    sync.given(
        rival,
        deleted(rival),
        pod(
            "new",
            "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
                + " [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app:"
                + " web}}}]}}"));
    sync.run("").succeed();
    assertEquals(List.of(), bindings());
    sync.removed(rival).pass(10).run("");
    assertEquals(words("new@a"), bindings());
  }
}
