package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.deleted;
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

import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks jobs. A patch of a pod removes its tracking finalizer. */
class JobControllerTest extends JobFixture {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          parallelism: 2, completions: 5          |              |                        | create web-, create web-
          parallelism: 2, completions: 5          |              | a                      | create web-
          parallelism: 2, completions: 5          |              | a, b pending           |
          parallelism: 2, completions: 5          | succeeded: 4 |                        | create web-
          parallelism: 2, completions: 5          | succeeded: 3 | a, b succeeded         |
          parallelism: 2                          |              | a                      | create web-
          parallelism: 2                          | succeeded: 1 | a                      |
          parallelism: 0                          |              |                        |
          parallelism: 1                          |              | a, b unready           | patch b
          parallelism: 1                          |              | a, b since=10          | patch b
          parallelism: 1                          |              | a, b restarts=1        | patch b
          parallelism: 1                          |              | a, b age=10            | patch b
          parallelism: 1                          |              | a unready, b untracked | delete b
          suspend: true                           |              | a, b untracked         | delete b, patch a
          podReplacementPolicy: Failed            |              | a deleting             |
          podReplacementPolicy: Failed            |              | a deleting failed      | create web-
          managedBy: example.com/other            |              |                        |
          managedBy: kubernetes.io/job-controller |              |                        | create web-
          """)
  void jobRunsAsManyPodsAsItStillNeeds(String spec, String status, String cell, String expected) {
    // The second sync has a batch of two.
    assertEquals(expected, writes(run(job(spec, status), cell).run(KEY)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                  | a index=1                              | create web-0-, create web-2-
          completedIndexes: "0"   | a index=1 succeeded                    | create web-2-
                                  | a index=0, b index=0 unready           | patch b
                                  | a index=0, b, c index=3                | patch b, patch c
          completedIndexes: "0,1" | a index=2, b index=1 unready           | patch b
                                  | a index=0 failed, b index=1, c index=2 | create web-0-
          """)
  void indexedJobRunsEachOpenIndexOnce(String status, String cell, String expected) {
    assertEquals(expected, writes(run(job(INDEXED, status), cell).run(KEY)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Failed              | create web-1-
          TerminatingOrFailed | create web-0-
          """)
  void replacementPolicyDecidesOnTheIndexOfATerminatingPod(String policy, String expected) {
    assertEquals(
        expected,
        writes(
            run(
                job(INDEXED + ", podReplacementPolicy: " + policy),
                "a index=0 deleting untracked")));
  }

  @Test
  void indexedPodKnowsItsIndex() {
    String name = "x".repeat(60);
    Tree own = Workloads.fields("name: init, env: [{name: JOB_COMPLETION_INDEX, value: own}]");
    sync.given(
        job(INDEXED).with("metadata.name", name).plus("spec.template.spec.initContainers", own));

    Tree pod = written(sync.run("default/" + name), ApiKind.POD);

    assertHas(
        """
        generateName: %s-0-, finalizers: [batch.kubernetes.io/job-tracking],
        labels: {batch.kubernetes.io/job-completion-index: "0"},
        annotations: {batch.kubernetes.io/job-completion-index: "0", batch.kubernetes.io/job-index-failure-count: null}
        """
            .formatted("x".repeat(55)),
        pod.tree("metadata"));
    assertEquals(name + "-0", pod.text("spec.hostname"));
    assertEquals(
        List.of("own", "metadata.labels['batch.kubernetes.io/job-completion-index']"),
        Pods.allContainers(pod).stream()
            .flatMap(container -> container.trees("env").stream())
            .map(one -> one.text("value", one.text("valueFrom.fieldRef.fieldPath")))
            .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                         | 9 | 3 | 3
          0-1            | 9 | 4 | 0,1,4
          0,1            | 9 | 2 | 0-2
          1-3,5-8        | 9 | 4 | 1-8
          0-3,5-8        | 6 | 6 | 0-3,5
          1,7-9999999999 | 7 | x | 1
          """)
  void completedIndexesAreMergedAndCutToTheCompletions(
      String before, int completions, String index, String expected) {
    Tree job =
        job("completionMode: Indexed, completions: " + completions)
            .with("status.completedIndexes", before);

    assertEquals(
        expected, run(job, "a succeeded index=" + index).status(KIND).text("completedIndexes"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          succeeded
          failed
          """)
  void endedPodIsNotedThenReleasedThenCounted(String outcome) {
    String noted = "%s: 2, uncountedTerminatedPods: {%1$s: [uid-a]}".formatted(outcome);
    String spec = "parallelism: 0, completions: 9";

    assertEquals(null, writes(run(job(spec, outcome + ": 2"), "a " + outcome)));
    assertHas(noted, status());

    assertEquals("patch a", writes(run(job(spec, noted), null)));
    assertHas(noted, status());

    assertEquals(null, writes(run(job(spec, noted), "a untracked " + outcome)));
    assertHas("%s: 3, uncountedTerminatedPods: {%1$s: null}".formatted(outcome), status());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                | a index=0 succeeded                   |                  | 1
          completedIndexes: "0" | a index=0 succeeded                   | patch a          | 1
                                | a index=7 succeeded, b index=7 failed | patch a, patch b | 0
          """)
  void indexedPodIsReleasedWhenItsIndexIsStored(
      String status, String cell, String expected, int succeeded) {
    assertEquals(expected, writes(run(job(INDEXED, status).with("spec.parallelism", 0), cell)));
    assertEquals(succeeded, status().number("succeeded"));
    assertEquals(Tree.EMPTY, status().tree("uncountedTerminatedPods"));
  }

  @Test
  void statusCountsActiveReadyAndTerminatingPods() {
    run(job("parallelism: 3"), "a, b, c unready, d deleting, e deleting failed");

    assertHas(
        "active: 3, ready: 2, terminating: 1, failedIndexes: null, startTime: '%s'"
            .formatted(Sync.ago(0)),
        status());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          completions: 2                                | succeeded: 1 | a succeeded           | CompletionsReached
          completions: 2                                | succeeded: 1 | a succeeded untracked |
          completions: 0                                |              |                       | CompletionsReached
          parallelism: 2                                |              | a succeeded, b        |
          parallelism: 2                                |              | a succeeded, b failed | CompletionsReached
          backoffLimit: 1                               |              | a failed              |
          backoffLimit: 1                               | failed: 1    | a failed              | BackoffLimitExceeded
          backoffLimit: 0                               |              | a deleting            | BackoffLimitExceeded
          backoffLimit: 0                               |              | a deleting succeeded  | CompletionsReached
          backoffLimit: 0, podReplacementPolicy: Failed |              | a deleting            |
          backoffLimit: 0                               |              | a sidecar-restarts=5  |
          activeDeadlineSeconds: 61                     |              | a                     |
          activeDeadlineSeconds: 60                     |              | a                     | DeadlineExceeded
          activeDeadlineSeconds: 60                     |              | a succeeded           | DeadlineExceeded
          activeDeadlineSeconds: 60, backoffLimit: 0    |              | a failed              | BackoffLimitExceeded
          activeDeadlineSeconds: 60, suspend: true      |              |                       | JobSuspended
          """)
  void verdictFollowsCountsAndDeadline(String spec, String status, String cell, String expected) {
    run(job(spec, status).with("status.startTime", Sync.ago(60)), cell);

    assertEquals(expected, verdict());
  }

  @Test
  void deadlineAsksForASync() {
    assertEquals(60 * Times.SECOND, run(job("activeDeadlineSeconds: 60"), "a").againNanos());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | a                                       |
          0 | a restarts=1                            | BackoffLimitExceeded
          3 | a restarts=2                            |
          3 | a restarts=2, b pending init-restarts=1 | BackoffLimitExceeded
          3 | a restarts=2, b failed restarts=1       |
          """)
  void restartsCountUnderOnFailure(int limit, String cell, String expected) {
    run(
        job("parallelism: 2, template: {spec: {restartPolicy: OnFailure}}, backoffLimit: " + limit),
        cell);

    assertEquals(expected, verdict());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a failed ended=0                                                             | 10
          a failed ended=10                                                            |
          a failed ended=1, b failed ended=5                                           | 19
          a failed ended=9, b succeeded ended=5, c failed ended=1                      | 9
          a succeeded ended=1, b failed ended=1                                        |
          a failed ended=1, b failed, c failed, d failed, e failed, f failed, g failed | 599
          a failed since=2                                                             | 8
          a failed ended=0 sidecar-restarts=0 since=2                                  | 8
          a deleting                                                                   | 10
          a failed silent age=3                                                        | 7
          """)
  void failuresSinceTheLastSuccessDelayTheNextPod(String cell, Long seconds) {
    run(job("completions: 9, backoffLimit: 9"), cell).run(KEY);

    assertEquals(seconds == null ? NEVER : seconds * Times.SECOND, sync.againNanos());
    assertEquals(seconds == null ? "create web-" : null, writes(sync));
  }

  @Test
  void delayOutlastsItsPod() {
    run(job(""), "a deleting").removed(pod(job(""), "a")).pass(4).run(KEY);

    assertEquals(6 * Times.SECOND, sync.againNanos());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          FailureTarget      | a                    | delete a          | uncountedTerminatedPods: {failed: [uid-a]}
          FailureTarget      | a deleting untracked |                   | terminating: 1
          FailureTarget      | a failed             |                   | uncountedTerminatedPods: {failed: [uid-a]}
          SuccessCriteriaMet | a, b untracked       | patch a, delete b | uncountedTerminatedPods: {failed: null}
          """)
  void jobWithAVerdictStopsItsPodsBeforeItEnds(
      String verdict, String cell, String expected, String status) {
    assertEquals(expected, writes(run(with(job(""), verdict), cell)));
    assertHas(status, status());
    assertEquals(verdict + " True Why", conditions(status()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          FailureTarget      | Failed   | Why: because
          SuccessCriteriaMet | Complete | Completed: Job completed
          """)
  void jobEndsWhenAllPodsAreCounted(String verdict, String ending, String event) {
    run(with(job(""), verdict), "a failed untracked");

    assertEquals(verdict + " True Why, " + ending + " True Why", conditions(status()));
    assertEquals(ending.equals("Complete"), status().has("completionTime"));
    assertEquals(List.of(), sync.answer(failing(409, "stale")).events());
    assertEquals(List.of(event), sync.succeed().events());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | false |    | Suspended True JobSuspended | Suspended |
          true  | false | 60 | Suspended True JobSuspended | Suspended | 60
          true  | true  | 60 | Suspended True Why          |           | 60
          false | true  | 60 | Suspended False JobResumed  | Resumed   | 0
          false | false | 60 |                             |           | 60
          """)
  void resumingRestartsTheClock(
      boolean suspend, boolean was, Long started, String condition, String event, Long expected) {
    Tree job =
        job("suspend: " + suspend)
            .with("status.startTime", started == null ? null : Sync.ago(started));

    run(was ? with(job, "Suspended") : job, null);

    assertEquals(condition, conditions(status()));
    assertEquals(event, reasons(sync));
    assertEquals(expected == null ? "" : Sync.ago(expected), status().text("startTime"));
  }

  @Test
  void finishedJobIsDeletedAfterItsTimeToLive() {
    assertEquals(List.of(), run(with(job(""), "Complete"), null).summary());
    assertEquals(
        30 * Times.SECOND,
        run(with(job("ttlSecondsAfterFinished: 30"), "Failed"), null).againNanos());
    assertEquals(null, writes(sync));

    assertEquals("delete web", writes(sync.pass(30).run(KEY)));
    assertHas(
        "propagationPolicy: Foreground, preconditions: {uid: uid-web, resourceVersion: '2'}",
        written(sync, KIND));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          running  | a tracked deleting         | false
          finished | a tracked                  | true
          finished | a                          | false
          deleted  | a tracked                  | true
          external | a tracked                  | false
          running  | a tracked orphan           | true
          running  | a tracked foreign          | false
          running  | a tracked foreign deleting | true
          """)
  void podThatNoJobWillCountLosesItsFinalizer(String state, String words, boolean released) {
    Tree job =
        switch (state) {
          case "finished" -> with(job(""), "Complete");
          case "external" -> with(job("managedBy: example.com/other"), "Complete");
          case "deleted" -> job("").with("metadata.deletionTimestamp", Sync.ago(0));
          default -> job("");
        };

    sync.given(job, pod(job, words)).run("pod default/a");

    assertEquals(released ? "patch a" : null, writes(sync));
  }

  @Test
  void podOfAnotherKindOfControllerKeepsTheFinalizer() {
    sync.given(pod(workload(ApiKind.REPLICA_SET, ""), "a tracked deleting")).run("pod default/a");

    assertEquals(null, writes(sync));
  }

  @Test
  void endOfAJobQueuesItsTrackedPods() {
    Tree job = job("");
    List<String> both = List.of(KEY, "pod default/a");

    assertEquals(both, sync.given(pods(job, "a tracked, b")).takeQueued());
    assertEquals(both, sync.given(job).takeQueued());
    assertEquals(List.of(KEY), sync.given(job.with("status.active", 1)).takeQueued());
    assertEquals(both, sync.given(with(job, "Failed")).takeQueued());
  }

  @Test
  void adoptedPodGetsTheFinalizer() {
    run(job(""), "a orphan untracked").answer(_ -> ApiResult.ok(job(""))).run(KEY);

    assertTrue(JobTally.isTracked(written(sync, ApiKind.POD)));
  }

  @Test
  void deletedJobStartsNoPod() {
    assertEquals(null, writes(run(deleted(job("")), null)));
  }

  @Test
  void containerWithOtherVariablesGetsTheIndexToo() {
    run(
        job(INDEXED)
            .edit("spec.template.spec.containers", one -> one.plus("env", Tree.of("name", "OWN"))),
        null);
    assertEquals(
        List.of("OWN", "JOB_COMPLETION_INDEX"),
        Pods.allContainers(written(sync, ApiKind.POD)).getFirst().trees("env").stream()
            .map(one -> one.text("name"))
            .toList());
  }
}
