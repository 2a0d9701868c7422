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
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks rollouts. A set is written as {@code name available/size}, oldest first, and only the one
 * named new has the deployment's template.
 */
class DeploymentControllerTest {
  private static final ApiKind KIND = ApiKind.DEPLOYMENT;
  private static final String KEY = "default/web";
  private static final String PREFIX = "deployment.kubernetes.io/";
  private static final String RECREATE = "strategy: {type: Recreate}";

  private final Sync sync = new Sync(new DeploymentController());

  private static Tree deployment(String spec) {
    return workload(KIND, spec);
  }

  private static Tree rolling(int replicas, String surge, String unavailable) {
    return deployment(
        "replicas: %d, strategy: {rollingUpdate: {maxSurge: %s, maxUnavailable: %s}}"
            .formatted(replicas, surge, unavailable));
  }

  private static List<Tree> sets(Tree deployment, String cell) {
    var sets = new ArrayList<Tree>();
    for (String item : Workloads.items(cell)) {
      String[] words = item.split("[ /]", -1);
      long available = Long.parseLong(words[1]);
      long size = Long.parseLong(words[2]);
      sets.add(
          Owners.controlledBy(workload(ApiKind.REPLICA_SET, "replicas: " + size), deployment)
              .with("metadata.name", words[0])
              .with("metadata.uid", "uid-" + words[0])
              .with("metadata.creationTimestamp", Sync.ago(100 - sets.size()))
              .withLabel("app", "web")
              .withAnnotation(
                  PREFIX + "revision", words[0].equals("new") ? "9" : "" + (sets.size() + 1))
              .with("spec.template.metadata.labels.pod-template-hash", words[0])
              .with("spec.template.metadata.labels.v", words[0].equals("new") ? null : words[0])
              .put(
                  "status",
                  Tree.of(
                      "observedGeneration",
                      1,
                      "replicas",
                      size,
                      "readyReplicas",
                      available,
                      "availableReplicas",
                      available)));
    }
    return sets;
  }

  private Sync run(Tree deployment, String cell) {
    return run(deployment, cell, set -> set);
  }

  private Sync run(Tree deployment, String cell, UnaryOperator<Tree> change) {
    return sync.given(deployment)
        .given(sets(deployment, cell).stream().map(change).toList())
        .run(KEY);
  }

  /** Returns the sizes that are written, such as {@code old 3, created 1}. */
  private String sizes() {
    return Workloads.describe(
        sync.requests().stream()
            .filter(one -> one.kind() == ApiKind.REPLICA_SET)
            .map(one ->
                (one.name().isEmpty() ? "created" : one.name())
                    + " "
                    + one.tree().number("spec.replicas")));
  }

  private Tree progressing() {
    return Conditions.find(written(sync, KIND), "Progressing");
  }

  private static Tree withProgress(Tree deployment, String reason, long ago) {
    String status = reason.equals("ProgressDeadlineExceeded") ? "False" : "True";
    return deployment.plus(
        "status.conditions",
        Conditions.of("Progressing", status, reason, "earlier")
            .put("lastUpdateTime", Sync.ago(ago))
            .put("lastTransitionTime", Sync.ago(ago)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10 | 25% | 25% |                               | created 10
          10 | 25% | 25% | old 10/10                     | created 3
          10 | 0   | 2   | old 10/10                     | created 0
          10 | 25% | 25% | old 10/10, new 0/3            | old 8
          10 | 25% | 25% | old 8/8, new 0/3              | new 5
          10 | 25% | 25% | old 8/8, new 0/5              |
          10 | 25% | 25% | old 8/8, new 2/5              | old 6
          10 | 25% | 25% | old 1/1, new 9/9              | new 10
          10 | 25% | 25% | new 12/12                     | new 10
          10 | 2   | 0   | old 10/10, new 0/2            |
          10 | 2   | 0   | old 10/10, new 1/2            | old 9
          1  | 0   | 10% | old 1/1, new 0/0              | old 0
          2  | 1   | 5   | old 2/2, new 0/1              | old 0
          10 | 3   | 2   | old 5/10, new 0/3             | old 8
          10 | 3   | 2   | old 7/10, new 3/3             | old 5
          10 | 3   | 2   | older 4/4, old 0/6, new 0/3   | old 4
          10 | 3   | 2   | older 0/1, old 0/9, new 0/3   | older 0, old 8
          10 | 3   | 2   | older 1/1, old 9/9, new 1/3   | older 0, old 7
          10 | 3   | 2   | old 10/8, new 0/5             |
          10 | 3   | 2   | older 2/0, old 10/10, new 0/3 | old 8
          """)
  void rolloutStaysWithinSurgeAndUnavailability(
      int replicas, String surge, String unavailable, String cell, String expected) {
    run(rolling(replicas, surge, unavailable), cell);

    assertEquals(expected, sizes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          12 | 0   | 10 | 10 | new 10/10                   | new 12
          5  | 0   | 10 | 10 | old 10/10, new 0/0          | old 5
          10 | 0   | 5  | 5  | old 3/3, new 2/2            | old 6, new 4
          3  | 0   | 5  | 5  | old 3/3, new 2/2            | old 2, new 1
          4  | 0   | 9  | 9  | old 1/1, new 8/8            | new 4, old 0
          15 | 25% | 10 | 13 | old 8/8, new 0/5            | old 12, new 7
          4  | 0   | 3  | 3  | older 1/1, old 1/1, new 1/1 | new 2, old 1, older 1
          4  | 0   | 3  | 3  | new 1/1, older 1/1, old 1/1 | old 2, older 1, new 1
          2  | 0   | 3  | 3  | older 1/1, old 1/1, new 1/1 | older 0, old 1, new 1
          0  | 2   | 6  | 8  | old 5/5, new 3/3            | old 0, new 0
          6  | 0   | 4  | 4  | old 4/4, new 2/2            | old 4, new 2
          10 | 0   | 5  | 0  | old 3/3, new 2/2            | old 8, new 2
          3  | 0   | 5  | 5  | old 2/2, new 3/3            | new 2, old 1
          """)
  void scalingIsSharedInProportion(
      int replicas,
      String surge,
      String desiredBefore,
      String maxBefore,
      String cell,
      String expected) {
    run(
        rolling(replicas, surge, "1"),
        cell,
        set ->
            set.withAnnotation(RolloutSizes.DESIRED, desiredBefore)
                .withAnnotation(RolloutSizes.MAX, maxBefore));

    assertEquals(expected, sizes());
  }

  @Test
  void scalingWithoutAnnotationTakesItsShareFromTheStatus() {
    run(
        rolling(10, "0", "1").with("spec.paused", true).with("status.replicas", 5),
        "old 3/3, new 2/2");

    assertEquals("old 6, new 4", sizes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                             |
          old 3/3            |
          older 0/0, old 0/0 | old 3
          new 0/0, old 0/0   | new 3
          old 2/2, new 3/3   | old 0
          old 2/2, new 2/3   | new 1
          """)
  void pausedDeploymentOnlyScales(String cell, String expected) {
    run(
        rolling(3, "0", "1").with("spec.paused", true),
        cell,
        set -> set.withAnnotation(RolloutSizes.DESIRED, "3").withAnnotation(RolloutSizes.MAX, "3"));

    assertEquals(expected, sizes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          old 3/3          | 3 |                       | old 0
          old 0/0          | 1 |                       |
          old 0/0          | 0 | a deleting            |
          old 0/0          | 0 | a unknown             |
          old 0/0          | 0 | a failed, b succeeded | created 3
          old 0/0, new 0/0 | 0 |                       | new 3
          """)
  void recreateWaitsUntilNoOldPodRuns(String cell, int counted, String oldPods, String expected) {
    Tree deployment = deployment("replicas: 3, " + RECREATE);
    sync.given(pods(sets(deployment, cell).getFirst(), oldPods));

    run(deployment, cell, set -> set.with("status.replicas", counted));

    assertEquals(expected, sizes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a        | false |
          a failed | false | default/web
          a        | true  | default/web
          """)
  void endOfAPodQueuesItsDeployment(String words, boolean removed, String key) {
    Tree set = sets(deployment(RECREATE), "old 0/0").getFirst();
    assertEquals(List.of(KEY), sync.given(set).takeQueued());

    sync.given(pod(set, words));
    if (removed) {
      sync.removed(pod(set, words));
    }

    assertEquals(Workloads.items(key), sync.takeQueued());
  }

  @Test
  void newSetHasTheHashTheAnnotationsAndTheNextRevision() {
    run(
        deployment("replicas: 4, minReadySeconds: 5")
            .withAnnotation("kubernetes.io/change-cause", "why")
            .withAnnotation("kubectl.kubernetes.io/last-applied-configuration", "{}")
            .withAnnotation(PREFIX + "revision", "2"),
        "older 0/0, old 4/4");

    Tree set = written(sync, ApiKind.REPLICA_SET);
    String hash = set.labels().value("pod-template-hash");
    assertEquals("web-" + hash, set.name());
    assertEquals(set.labels(), set.tree("spec.selector.matchLabels"));
    assertEquals(set.labels(), set.tree("spec.template").labels());
    assertEquals(5, set.number("spec.minReadySeconds"));
    assertEquals(
        Tree.of(
            "kubernetes.io/change-cause",
            "why",
            PREFIX + "revision",
            "3",
            RolloutSizes.DESIRED,
            "4",
            RolloutSizes.MAX,
            "5"),
        set.annotations());
    assertEquals(
        List.of("ScalingReplicaSet: Scaled up replica set web-" + hash + " from 0 to 1"),
        sync.succeed().events());
  }

  @Test
  void longNameIsCutToFitTheHash() {
    sync.given(deployment("").with("metadata.name", "x".repeat(253)))
        .run("default/" + "x".repeat(253));

    assertEquals(253, written(sync, ApiKind.REPLICA_SET).name().length());
  }

  @Test
  void eventFollowsOnlyASuccessfulChangeOfSize() {
    run(rolling(4, "1", "1"), "old 4/4, new 0/1").succeed();
    assertEquals(
        List.of("ScalingReplicaSet: Scaled down replica set old from 4 to 3"), sync.events());
    assertEquals(List.of(), sync.run(KEY).answer(failing(409, "stale")).events());
    run(rolling(5, "0", "1").with("spec.paused", true), "old 4/4, new 0/1").succeed();
    assertEquals("old 4, new 1", sizes());
    assertEquals(List.of(), sync.events());
  }

  @Test
  void takenNameRaisesTheCollisionCount() {
    String name = written(run(deployment(""), null), ApiKind.REPLICA_SET).name();

    sync.given(Sync.object(ApiKind.REPLICA_SET, name, "")).run(KEY);
    assertHas("collisionCount: 1", sync.status(KIND));

    run(deployment("").with("status.collisionCount", 1), null);
    assertEquals("created 1", sizes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1   | 0    | 1    | 1
          1   | 2    | 5    | 7,7,1
          1   | 999  | 1999 | 7,7,1
          10  | 999  | 2000 | ,7,10
          1   | 1000 | 1999 | 7,7,1
          100 | 999  | 1999 | 7,100
          """)
  void returnToAnOldTemplateRecordsItsRevisions(
      String revision, int earlier, int length, String end) {
    String history = String.join(",", Collections.nCopies(earlier, "7"));

    run(
        deployment(""),
        "new 0/0, old 1/1",
        set ->
            set.withAnnotation(PREFIX + "revision", set.name().equals("new") ? revision : "200")
                .withAnnotation(PREFIX + "revision-history", history));

    Tree annotations = written(sync, ApiKind.REPLICA_SET).annotations();
    assertEquals("201", annotations.value(PREFIX + "revision"));
    assertEquals(length, annotations.value(PREFIX + "revision-history").length());
    assertTrue(annotations.value(PREFIX + "revision-history").endsWith(end));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          201 | ScalingReplicaSet     | true  | NewReplicaSetCreated
          409 |                       | true  | FoundNewReplicaSet
          403 | ReplicaSetCreateError | true  | FoundNewReplicaSet
          403 | ReplicaSetCreateError | false | ReplicaSetCreateError
          """)
  void conditionSaysHowTheCreationEnded(int code, String event, boolean appears, String reason) {
    assertEquals(event, reasons(run(deployment(""), null).answer(failing(code, "no"))));

    run(deployment(""), appears ? "new 0/1" : null, set -> set.without("status"));

    assertEquals(reason, progressing().text("reason"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ReplicaSetUpdated        | 9   | 3 | 3 | 2 | new 3/3          | NewReplicaSetAvailable   | 0   |
          ReplicaSetUpdated        | 9   | 3 | 3 | 1 | new 2/3          | ReplicaSetUpdated        | 0   | 601
          ReplicaSetUpdated        | 9   | 2 | 2 | 2 | new 2/3          | ReplicaSetUpdated        | 0   | 601
          ReplicaSetUpdated        | 9   | 5 | 3 | 2 | old 1/1, new 1/3 | ReplicaSetUpdated        | 0   | 601
          ReplicaSetUpdated        | 9   | 4 | 3 | 2 | old 1/1, new 1/3 | ReplicaSetUpdated        | 9   | 592
          ReplicaSetUpdated        | 600 | 3 | 3 | 3 | new 2/3          | ReplicaSetUpdated        | 600 | 1
          ReplicaSetUpdated        | 601 | 3 | 3 | 2 | new 2/3          | ProgressDeadlineExceeded | 0   |
          ProgressDeadlineExceeded | 9   | 3 | 3 | 2 | new 2/3          | ProgressDeadlineExceeded | 9   |
          ProgressDeadlineExceeded | 9   | 3 | 3 | 1 | new 2/3          | ReplicaSetUpdated        | 0   | 601
          NewReplicaSetAvailable   | 999 | 3 | 3 | 1 | new 2/3          | NewReplicaSetAvailable   | 999 |
          NewReplicaSetAvailable   | 999 | 3 | 0 | 3 | old 3/3, new 0/1 | ReplicaSetUpdated        | 0   | 601
          NewReplicaSetAvailable   | 999 | 4 | 1 | 3 | old 3/3, new 0/1 | NewReplicaSetAvailable   | 999 |
          DeploymentPaused         | 999 | 3 | 3 | 2 | new 2/3          | DeploymentResumed        | 0   | 601
          """)
  void deadlineCountsFromTheLastProgress(
      String before,
      long ago,
      int replicas,
      int updated,
      int available,
      String cell,
      String reason,
      long updatedAgo,
      Long again) {
    Tree status =
        Tree.of(
            "replicas",
            replicas,
            "updatedReplicas",
            updated,
            "readyReplicas",
            available,
            "availableReplicas",
            available);

    run(withProgress(deployment("replicas: 3").put("status", status), before, ago), cell);

    assertEquals(reason, progressing().text("reason"));
    assertEquals(Sync.ago(updatedAgo), progressing().text("lastUpdateTime"));
    assertEquals(again == null ? NEVER : again * Times.SECOND, sync.againNanos());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          paused: true                        | ReplicaSetUpdated        | DeploymentPaused
          paused: true                        | DeploymentPaused         | DeploymentPaused
          paused: true                        | ProgressDeadlineExceeded | ProgressDeadlineExceeded
          progressDeadlineSeconds: 2147483647 | ReplicaSetUpdated        |
          """)
  void deadlineCanBeSuspendedOrSwitchedOff(String spec, String before, String reason) {
    run(withProgress(deployment(spec), before, 999), "new 0/1");

    assertEquals(reason, progressing().text("reason", null));
  }

  @Test
  void messageNamesTheSetOrElseTheDeployment() {
    run(deployment(RECREATE), "old 1/1");
    assertEquals("Deployment \"web\" is progressing.", progressing().text("message"));
    run(deployment(RECREATE), "old 0/0, new 1/1");
    assertEquals("ReplicaSet \"new\" has successfully progressed.", progressing().text("message"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          old 6/8, new 2/5 | 8  | 5 | True MinimumReplicasAvailable
          old 6/8, new 1/5 | 7  | 6 | False MinimumReplicasUnavailable
          old 9/8, new 5/5 | 14 | 0 | True MinimumReplicasAvailable
          """)
  void statusSumsTheSets(String cell, int available, int unavailable, String condition) {
    run(deployment("replicas: 10"), cell);

    assertHas(
        "observedGeneration: 1, replicas: 13, updatedReplicas: 5, readyReplicas: %d, availableReplicas: %1$d, unavailableReplicas: %d"
            .formatted(available, unavailable),
        sync.status(KIND));
    assertEquals(
        "Available " + condition + ", Progressing True ReplicaSetUpdated",
        conditions(sync.status(KIND)));
    assertEquals("9", written(sync, KIND).annotations().value(PREFIX + "revision"));
  }

  @Test
  void settledDeploymentIsNotWritten() {
    Tree settled = written(run(deployment(""), "new 1/1"), KIND);

    assertEquals(List.of(), sync.pass(60).given(settled).run(KEY).summary());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          old, new | new
          old      | old
                   |
          """)
  void failureOfTheNewestSetIsShownFirst(String failed, String message) {
    Tree failure = Conditions.of("ReplicaFailure", true, "FailedDelete", "earlier");

    run(
        Conditions.set(deployment(""), failure, 0),
        "old 1/1, new 0/1",
        set ->
            Workloads.items(failed).contains(set.name())
                ? Conditions.set(
                    set, failure.put("reason", "FailedCreate").put("message", set.name()), 0)
                : set);

    assertEquals(
        message, Conditions.find(written(sync, KIND), "ReplicaFailure").text("message", null));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 |  |  | delete a, delete b
          3 |  |  |
          1 | status: {availableReplicas: 0} |  |
          1 | status: {observedGeneration: 0} |  |
          1 | spec: {paused: true}, status: null |  | delete a, delete b
          1 | metadata: {deletionTimestamp: "2027-01-01T00:00:00Z"} |  |
          1 |  | status: {replicas: 1} | delete b
          1 |  | metadata: {generation: 2} | delete b
          2 |  | metadata: {deletionTimestamp: "2027-01-01T00:00:00Z"} |
          2 |  | metadata: {annotations: {deployment.kubernetes.io/revision: "5"}} | delete b
          """)
  void historyIsCutOnceTheRolloutIsComplete(
      int limit, String change, String changeOfA, String expected) {
    Tree complete =
        deployment("revisionHistoryLimit: " + limit)
            .put(
                "status",
                Workloads.fields(
                    "observedGeneration: 1, replicas: 1, updatedReplicas: 1, availableReplicas:"
                        + " 1"));

    run(
        MergePatch.plain(complete, Workloads.fields(change)),
        "a 0/0, b 0/0, c 0/0, new 1/1",
        set ->
            MergePatch.plain(set, Workloads.fields(set.name().equals("a") ? changeOfA : null))
                .withAnnotation(RolloutSizes.DESIRED, "1")
                .withAnnotation(RolloutSizes.MAX, "2"));

    assertEquals(expected, writes(sync));
  }

  @Test
  void deletedDeploymentOnlyReports() {
    run(deployment("replicas: 5").with("metadata.deletionTimestamp", Sync.ago(0)), "old 1/1");

    assertEquals(List.of("UPDATE deployments web/status"), sync.summary());
  }
}
