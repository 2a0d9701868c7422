package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.Workloads.assertHas;
import static dev.swarmsim.kubernetes.controller.Workloads.pod;
import static dev.swarmsim.kubernetes.controller.Workloads.reasons;
import static dev.swarmsim.kubernetes.controller.Workloads.workload;
import static dev.swarmsim.kubernetes.controller.Workloads.writes;
import static dev.swarmsim.kubernetes.controller.Workloads.written;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.WorkloadRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks daemon sets. A pod's node is the first letter of its name, and it is new unless it says
 * old.
 */
class DaemonSetControllerTest {
  private static final ApiKind KIND = ApiKind.DAEMON_SET;
  private static final String KEY = "default/web";
  private static final String SURGE =
      "updateStrategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: %s}}";

  private final Sync sync = new Sync(new DaemonSetController());

  private static Tree set(String spec) {
    return workload(KIND, spec).withAnnotation(WorkloadRules.TEMPLATE_GENERATION, "2");
  }

  /** Adds nodes, each with an optional effect of a taint. */
  private void nodes(String cell) {
    for (String item : Workloads.items(cell)) {
      String[] words = item.split(" ", -1);
      Tree node = Sync.object(ApiKind.NODE, words[0], "");
      sync.given(words.length == 1 ? node : node.plus("spec.taints", Nodes.taint("t", words[1])));
    }
  }

  private Sync run(Tree set, String cell) {
    sync.given(set, Workloads.revision(set, "new", 9));
    for (String words : Workloads.items(cell)) {
      sync.given(
          pod(
              set,
              words
                  .replaceFirst(" |$", " revision=new node=" + words.charAt(0) + "$0")
                  .replace(" old", " revision=old age=7200")));
    }
    return sync.run(KEY);
  }

  @ParameterizedTest
  @CsvSource({
    "a1, NoSchedule, 0, false",
    "a1, NoSchedule, 1, true",
    "a1, NoExecute, 0, true",
    "b1, NoSchedule, 0, false",
    "b1, PreferNoSchedule, 0, true"
  })
  void newTaintQueuesASetOnlyIfAPodMustComeOrGoOrIsMisscheduled(
      String pod, String effect, int misscheduled, boolean queued) {
    nodes("a, b");
    run(set("").with("status.numberMisscheduled", misscheduled), pod).takeQueued();

    nodes("a " + effect);

    assertEquals(queued, sync.takeQueued().contains(KEY));
  }

  /**
   * Returns the changes, such as {@code create on a, delete b1}, of a second sync, whose batch has
   * two pods.
   */
  private String changes() {
    sync.run(KEY);
    return Workloads.describe(
        sync.requests().stream()
            .filter(one -> one.kind() == ApiKind.POD)
            .map(one ->
                one.name().isEmpty()
                    ? "create on " + Nodes.pinned(one.tree().tree("spec"))
                    : "delete " + one.name()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a, b               |                       | create on a, create on b
          a, b               | a1, b1 unbound        |
          a                  | a1 deleting           |
          a                  | a1 failed deleting    | create on a
          a                  | a1 age=10, a2 age=20  | delete a1
          a                  | a1 unbound, a2 age=10 | delete a1
          a PreferNoSchedule |                       | create on a
          a NoSchedule       |                       |
          a NoSchedule       | a1                    |
          a NoExecute        | a1, a2 deleting       | delete a1
                             | a1, b1 unbound        | delete b1
          """)
  void eachFittingNodeHasOnePod(String nodes, String cell, String expected) {
    nodes(nodes);
    run(set(""), cell);

    assertEquals(expected, changes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodeName: b                       |                     |            | false
          nodeName: a                       |                     |            | true
          nodeSelector: {disk: ssd}         |                     |            | false
                                            | unschedulable       | NoSchedule | true
                                            | unreachable         | NoExecute  | true
                                            | unreachable         | NoSchedule | false
                                            | memory-pressure     | NoSchedule | true
                                            | network-unavailable | NoSchedule | false
          hostNetwork: true                 | network-unavailable | NoSchedule | true
          tolerations: [{operator: Exists}] | out-of-service      | NoExecute  | true
          """)
  void templateAndAddedTolerationsDecideOnANode(
      String spec, String taint, String effect, boolean runs) {
    Tree node = Sync.object(ApiKind.NODE, "a", "");
    sync.given(
        taint == null
            ? node
            : node.plus("spec.taints", Nodes.taint("node.kubernetes.io/" + taint, effect)));

    run(set("template: {spec: {%s}}".formatted(spec == null ? "" : spec)), null);

    assertEquals(runs ? "create web-" : null, writes(sync));
  }

  @Test
  void newPodHasItsLabelsAndNeverLeavesALostNode() {
    nodes("a");
    run(
        set(
            """
            template: {spec: {tolerations: [
              {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 5},
              {key: own, operator: Exists, effect: NoExecute, tolerationSeconds: 7}]}}
            """),
        null);

    Tree pod = written(sync, ApiKind.POD);
    assertHas("controller-revision-hash: new, pod-template-generation: '2'", pod.labels());
    assertEquals(
        List.of(0L, 7L, 0L, 0L, 0L, 0L, 0L),
        pod.trees("spec.tolerations").stream()
            .map(one -> one.number("tolerationSeconds"))
            .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1   | a1 old, b1 old, c1 old                 | delete a1
          50% | a1 old, b1 old, c1 old                 | delete a1, delete b1
          1   | a1, b1 old, c1 old                     | delete b1
          1   | a1 unready, b1 old, c1 old             |
          1   | a1 old deleting, b1 old, c1 old        |
          1   | b1 old, c1 old                         | create on a
          1   | a1 old, b1 old unready, c1 old unready | delete b1, delete c1
          2   | a1 old, b1 old, c1 old unready         | delete c1, delete a1
          1   | a1 old generation=2, b1, c1            |
          """)
  void updateDeletesOldPodsWithinMaxUnavailable(String limit, String cell, String expected) {
    nodes("a, b, c, d NoSchedule");
    run(set("updateStrategy: {rollingUpdate: {maxUnavailable: " + limit + "}}"), cell);

    assertEquals(expected, changes());
  }

  @Test
  void onDeleteLeavesOldPods() {
    nodes("a");

    assertEquals(null, writes(run(set("updateStrategy: {type: OnDelete}"), "a1 old")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1   | a, b            | a1 old, b1 old                     | create on a
          51% | a, b            | a1 old, b1 old                     | create on a, create on b
          1   | a, b            | a1 old, a2 unready, b1 old         |
          2   | a, b            | a1 old, a2 unready, b1 old         | create on b
          1   | a, b            | a1 old, a2, b1 old                 | delete a1
          1   | a, b            | a1 old unready, a2 unready, b1 old | delete a1
          1   | a, b            | a1 old deleting, a2, b1 old        | create on b
          1   | a, b            | a1 old, b1 old unready             | create on b, create on a
          1   | a               | a1 old deleting                    | create on a
          1   | a               | a1, a2                             | delete a2
          1   | a               | a1 old, a2 old                     | delete a2
          1   | a, b NoSchedule | a1 unready, b1 old                 |
          1   | a, b NoSchedule | a1, b1 old                         | delete b1
          1   | a, b NoSchedule | a1 unready, b1 old unready         | delete b1
          """)
  void surgeStartsTheNewPodBeforeTheOldOneGoes(
      String limit, String nodes, String cell, String expected) {
    nodes(nodes);
    run(set(SURGE.formatted(limit)), cell);

    assertEquals(expected, changes());
  }

  @Test
  void failedPodsAreReplacedAfterADelayThatDoublesUpTo15Minutes() {
    nodes("a");
    run(set(""), "a1 failed");
    assertEquals(
        List.of(
            "FailedDaemonPod: Found failed daemon pod default/a1 on node a, will try to kill it"),
        sync.events());

    for (long seconds : List.of(1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 900, 900)) {
      assertEquals(null, writes(sync.pass(seconds - 1).run(KEY)));
      assertEquals(Times.SECOND, sync.againNanos());
      assertEquals("delete a1", writes(sync.pass(1).run(KEY)));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1800 | 0 | 4
          1801 | 0 | 1
          0    | 2 | 1
          """)
  void backoffEndsAfter30MinutesOrANewSpec(long seconds, int generation, long next) {
    nodes("a");
    run(set(""), "a1 failed").pass(1).run(KEY).pass(seconds);

    run(set("").with("status.observedGeneration", generation), null).run(KEY);

    assertEquals(next * Times.SECOND, sync.againNanos());
  }

  @Test
  void surgeAddsNoPodDuringABackoff() {
    nodes("a");

    assertEquals("create web-, delete a1", writes(run(set(SURGE.formatted(1)), "a1 failed")));
    assertEquals(null, writes(sync.run(KEY)));
  }

  @Test
  void succeededPodIsDeletedWithoutDelay() {
    nodes("a");

    assertEquals("delete a1", writes(run(set(""), "a1 succeeded").run(KEY)));
    assertEquals("SucceededDaemonPod", reasons(sync));
  }

  @Test
  void statusCountsTheOldestPodOfEachDesiredNode() {
    nodes("a, b, c, d, e, f NoSchedule, g NoSchedule, h NoSchedule");

    run(set("minReadySeconds: 30"), "a1, b1 since=10, c1 old unready, c2, d1 old, f1, h1, z1");

    assertHas(
        """
        observedGeneration: 1, desiredNumberScheduled: 5, currentNumberScheduled: 4, numberReady: 3,
        numberAvailable: 2, numberUnavailable: 3, updatedNumberScheduled: 2, numberMisscheduled: 2
        """,
        sync.status(KIND));
  }

  @Test
  void revisionsInUseStayAndCountTowardsTheLimit() {
    Tree set = set("revisionHistoryLimit: 2, updateStrategy: {type: OnDelete}");
    nodes("a");
    sync.given(
        Workloads.revision(set, "old", 1),
        Workloads.revision(set, "x", 2),
        Workloads.revision(set, "y", 3));

    assertEquals("delete x", writes(run(set, "a1 old")));
  }

  @Test
  void firstRevisionHasItsHashAsALabel() {
    Tree revision = written(sync.given(set("")).run(KEY), ApiKind.CONTROLLER_REVISION);

    assertEquals("web-" + revision.labels().value(TemplateHistory.HASH), revision.name());
  }

  @Test
  void deletedSetIsLeftAlone() {
    nodes("a");

    assertEquals(
        List.of(), run(set("").with("metadata.deletionTimestamp", Sync.ago(0)), null).summary());
  }

  @Test
  void podsRevisionsAndLabelsOfNodesQueueTheSet() {
    Tree set = set("");
    Tree node = Sync.object(ApiKind.NODE, "a", "");
    sync.given(set).takeQueued();

    for (Tree object :
        List.of(
            pod(set, "b1 node=b"),
            Workloads.revision(set, "x", 1),
            node,
            node.withLabel("a", "b"))) {
      assertEquals(List.of(KEY), sync.given(object).takeQueued());
    }
    assertEquals(
        List.of(), sync.given(node.withLabel("a", "b").withAnnotation("c", "d")).takeQueued());
  }
}
