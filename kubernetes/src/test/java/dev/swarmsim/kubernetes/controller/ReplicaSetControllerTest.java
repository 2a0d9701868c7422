package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.Workloads.NEVER;
import static dev.swarmsim.kubernetes.controller.Workloads.assertHas;
import static dev.swarmsim.kubernetes.controller.Workloads.conditions;
import static dev.swarmsim.kubernetes.controller.Workloads.failing;
import static dev.swarmsim.kubernetes.controller.Workloads.pod;
import static dev.swarmsim.kubernetes.controller.Workloads.pods;
import static dev.swarmsim.kubernetes.controller.Workloads.reasons;
import static dev.swarmsim.kubernetes.controller.Workloads.workload;
import static dev.swarmsim.kubernetes.controller.Workloads.writes;
import static dev.swarmsim.kubernetes.controller.Workloads.written;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the controller of replica sets and replication controllers. */
class ReplicaSetControllerTest {
  private static final ApiKind KIND = ApiKind.REPLICA_SET;
  private static final String KEY = "default/web";

  private final Sync sync = new Sync(new ReplicaSetController(KIND));

  private Sync run(Tree set, String cell) {
    return sync.given(set).given(pods(set, cell)).run(KEY);
  }

  private static Tree set(int replicas) {
    return workload(KIND, "replicas: " + replicas);
  }

  private int created() {
    return sync.requests(ApiRequest.Verb.CREATE, ApiKind.POD).size();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | a, b                                                   |
          2 | a, b pending                                           |
          2 | a                                                      | create web-
          2 | a, b failed, c succeeded, d deleting                   | create web-
          2 | a, b foreign                                           | create web-
          0 | a, b                                                   | delete a, delete b
          1 | a, b relabeled                                         | update b
          1 | a, b relabeled failed                                  |
          1 | a orphan                                               | get web
          1 | a orphan relabeled, b orphan deleting, c orphan failed | create web-
          """)
  void setKeepsItsNumberOfActivePods(int replicas, String cell, String expected) {
    assertEquals(expected, writes(run(set(replicas), cell)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no node goes before pending              | a pending, b unbound
          pending goes before unknown              | a unknown, b pending
          unknown goes before running              | a unready, b unknown
          unready goes before a low cost           | a cost=-5, b unready
          a low cost goes before a short readiness | a since=1, b cost=-1
          a cost beyond 32 bits is none            | a cost=1, b cost=2147483649
          a short readiness goes before restarts   | a restarts=3, b since=60
          restarts go before those of sidecars     | a sidecar-restarts=9, b restarts=1
          restarts of sidecars go before youth     | a age=60, b sidecar-restarts=1
          restarts of init containers do not count | a init-restarts=5, b age=60
          the younger goes first                   | a age=600, b age=60
          """)
  void shrinkingSetDeletesThePodThatServesLeast(String claim, String cell) {
    assertEquals("delete b", writes(run(set(1), cell)), claim);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a since=130, b since=70            | a
          a since=140, b since=130           | b
          a age=130, b age=70                | a
          a since=130, b since=70 restarts=4 | a
          """)
  void uidDecidesBetweenAgesWithinOnePowerOfTwo(String cell, String deleted) {
    assertEquals("delete " + deleted, writes(run(set(1), cell)));
  }

  @Test
  void shrinkingDeploymentEmptiesItsFullestNode() {
    Tree set = Owners.controlledBy(set(2), workload(ApiKind.DEPLOYMENT, ""));

    run(set, "a node=x, b node=x, c node=y, d node=y, e node=y, f node=x failed, g node=x failed");

    assertEquals("delete c, delete d, delete e", writes(sync));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | b
          false | a
          """)
  void podsOfAnotherSetCountOnlyWithinADeployment(boolean owned, String deleted) {
    Tree deployment = workload(ApiKind.DEPLOYMENT, "");
    Tree other =
        Owners.controlledBy(set(1), deployment)
            .with("metadata.name", "old")
            .with("metadata.uid", "old");
    sync.given(other, pod(other, "c node=y"));

    run(owned ? Owners.controlledBy(set(1), deployment) : set(1), "a node=x, b node=y");

    assertEquals("delete " + deleted, writes(sync));
  }

  @Test
  void batchesDoubleUpToTheBurst() {
    sync.given(set(5000));

    assertEquals(
        List.of(1, 2, 4, 8, 16, 32, 64, 128, 256, 500, 500),
        Stream.generate(() -> sync.run(KEY).requests().size()).limit(11).toList());
  }

  @Test
  void batchesStartAgainAfterAFailureAndAfterTheLastOne() {
    run(set(3), null).succeed().run(KEY).answer(failing(403, "quota"));
    assertEquals(2, created());
    sync.run(KEY).succeed();
    assertEquals(1, created());
    run(set(3), "a").succeed();
    assertEquals(2, created());
    run(set(9), "b, c");
    assertEquals(1, created());
  }

  @Test
  void newPodHasTheTemplateAndItsOwner() {
    run(
        workload(KIND, "template: {metadata: {name: x, annotations: {a: b}, finalizers: [f]}}"),
        null);

    assertHas(
        """
        name: null, generateName: web-, namespace: default, labels: {app: web}, annotations: {a: b},
        finalizers: [f], ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web,
          uid: uid-web, controller: true, blockOwnerDeletion: true}]
        """,
        written(sync, ApiKind.POD).tree("metadata"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | 200 | ok                             | SuccessfulCreate |
          9 | 403 | quota                          | FailedCreate     | ReplicaFailure True FailedCreate
          2 | 403 | because it is being terminated |                  |
          0 | 200 | ok                             | SuccessfulDelete |
          0 | 404 | gone                           |                  |
          0 | 500 | down                           | FailedDelete     | ReplicaFailure True FailedDelete
          """)
  void resultsBecomeEventsAndAFailureACondition(
      int replicas, int code, String message, String event, String condition) {
    assertEquals(event, reasons(run(set(replicas), "a").answer(failing(code, message))));
    assertEquals(condition, conditions(sync.run(KEY).status(KIND)));
  }

  @Test
  void failureKeepsItsFirstMessageUntilNothingIsMissing() {
    Tree set =
        Conditions.set(set(2), Conditions.of("ReplicaFailure", true, "FailedCreate", "first"), 0);

    run(set, "a").answer(failing(403, "second")).run(KEY);
    assertEquals("first", sync.status(KIND).trees("conditions").getFirst().text("message"));
    assertHas(
        "replicas: 2, conditions: null",
        TreeDecoder.normal(KIND.type(), Tree.of("status", run(set, "b").status(KIND)))
            .tree("status"));
  }

  @Test
  void statusCountsPodsAndWaitsForMinReadySeconds() {
    Tree set =
        workload(KIND, "replicas: 4, minReadySeconds: 30, template: {metadata: {labels: {v: x}}}");
    sync.given(pod(set, "a").withLabel("v", "x"));

    run(set, "b since=30, c since=10, d unready, e failed");

    assertHas(
        "observedGeneration: 1, replicas: 4, fullyLabeledReplicas: 1, readyReplicas: 3,"
            + " availableReplicas: 2",
        sync.status(KIND));
    assertEquals(20 * Times.SECOND, sync.againNanos());
  }

  @Test
  void deletedSetOnlyReports() {
    run(set(5).with("metadata.deletionTimestamp", Sync.ago(0)), "a, b orphan, c relabeled");

    assertEquals(List.of("UPDATE replicasets web/status"), sync.summary());
    assertHas("replicas: 1", sync.status(KIND));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                                                | update a
          metadata: {uid: successor}                            | get web
          metadata: {deletionTimestamp: "2027-01-01T00:00:00Z"} | get web
          """)
  void orphanIsAdoptedOnlyIfTheServerStillHasTheSet(String change, String expected) {
    Tree fresh = MergePatch.plain(set(1), Workloads.fields(change));

    run(set(1), "a orphan").answer(_ -> ApiResult.ok(fresh));

    assertEquals(change == null ? 0 : NEVER, sync.againNanos());
    assertEquals(expected, writes(sync.run(KEY)));
  }

  @Test
  void adoptionAndReleaseChangeTheOwnerOnce() {
    run(set(1), "a orphan").answer(_ -> ApiResult.ok(set(1))).run(KEY);
    assertEquals("uid-web", Owners.controller(written(sync, ApiKind.POD)).text("uid"));

    run(set(1), "a relabeled");
    assertEquals("update a", writes(sync));
    assertEquals(List.of(), written(sync, ApiKind.POD).trees(Owners.PATH));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a                  | default/web
          a orphan           | default/web
          a orphan relabeled |
          """)
  void podQueuesTheSetThatOwnsOrSelectsIt(String cell, String key) {
    sync.given(set(1)).takeQueued();

    assertEquals(Workloads.items(key), sync.given(pods(set(1), cell)).takeQueued());
  }

  @Test
  void replicationControllerSelectsByAMapOfLabels() {
    Tree old = workload(ApiKind.REPLICATION_CONTROLLER, "replicas: 1");
    var controller = new ReplicaSetController(ApiKind.REPLICATION_CONTROLLER);

    assertEquals(
        "delete b",
        writes(new Sync(controller).given(old).given(pods(old, "a, b unready")).run(KEY)));
    assertEquals("replication-controller", controller.name());
  }

  @Test
  void memoryOfRemovedSetsIsDropped() {
    var memories = new Memories<List<String>>(KIND, ArrayList::new);
    var plan = new SyncPlan(sync.given(set(1)).objects(), 0, 0, new SplittableRandom(1));
    Tree gone = set(1).with("metadata.uid", "gone");
    memories.of(set(1), plan).add("kept");
    memories.of(gone, plan).add("dropped");
    memories.of(set(1).with("metadata.uid", "third"), plan).add("dropped");

    assertEquals(List.of(), memories.of(gone, plan));
    assertEquals(List.of("kept"), memories.of(set(1), plan));
  }
}
