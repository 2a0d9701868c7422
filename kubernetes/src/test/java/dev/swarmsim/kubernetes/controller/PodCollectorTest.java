package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.backend;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.failure;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.labelled;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.node;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.ready;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.tainted;
import static dev.swarmsim.kubernetes.controller.Workloads.NEVER;
import static dev.swarmsim.kubernetes.controller.Workloads.assertHas;
import static dev.swarmsim.kubernetes.controller.Workloads.conditions;
import static dev.swarmsim.kubernetes.controller.Workloads.describe;
import static dev.swarmsim.kubernetes.controller.Workloads.items;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the removal of pods that no kubelet will remove. */
class PodCollectorTest {
  private static final String OUT_OF_SERVICE =
      "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";

  private final Sync sync = new Sync(new PodCollector(2));

  /** Syncs the only queued key, if there is one, and again after a minute. */
  private String collect(Function<ApiRequest, ApiResult> server) {
    String key = sync.takeQueued().stream().findFirst().orElse("none");
    sync.pass(1).run(key).pass(60).run(key).answer(server);
    return describe(sync.summary().stream());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a deleted pod of a node that is out of service | Unknown | true  | 1 deleting           | PATCH pods 1/status, DELETE pods 1
          or of one that reports itself as not ready     | False   | true  | 1 deleting           | PATCH pods 1/status, DELETE pods 1
          a finished pod keeps its phase                 | Unknown | true  | 1 deleting succeeded | DELETE pods 1
          not without the taint                          | Unknown | false | 1 deleting           |
          not on a ready node                            | True    | true  | 1 deleting           |
          not a pod that is not deleted                  | Unknown | true  | 1                    |
          a deleted pod without a node                   | True    | false | 1 unbound deleting   | PATCH pods 1/status, DELETE pods 1
          not a pod that waits for a node                | True    | false | 1 unbound            |
          a pod of a missing node                        | True    | false | 1 node=b             | GET nodes b, PATCH pods 1/status, DELETE pods 1
          """)
  void abandonedPodIsRemoved(
      String claim, String ready, boolean outOfService, String pod, String expected) {
    sync.given(
            tainted(ready(node("a", ""), ready), outOfService ? OUT_OF_SERVICE : "other:NoExecute"))
        .takeQueued();
    sync.given(backend(pod));
    assertEquals(expected, collect(ClusterObjects::missing), claim);
  }

  @Test
  void taintRemovesATerminatingPodAtTheNextTickWithoutGrace() {
    Tree lost = ready(node("a", ""), "Unknown");
    sync.given(lost, backend("1 deleting"), backend("2")).takeQueued();
    assertEquals(List.of(), sync.given(labelled(lost, "x")).takeQueued());
    assertEquals(List.of("a"), sync.given(tainted(lost, OUT_OF_SERVICE)).takeQueued());
    assertEquals(13 * Times.SECOND, sync.pass(27).run("a").againNanos());

    sync.pass(13).run("a").succeed();

    assertEquals(List.of("PATCH pods 1/status", "DELETE pods 1"), sync.summary());
    assertHas("phase: Failed, conditions: null", sync.status(ApiKind.POD));
    assertHas(
        "gracePeriodSeconds: 0, preconditions: {uid: uid-1}", sync.requests().getLast().tree());
  }

  @Test
  void podOfADeletedNodeFailsAfterAQuarantine() {
    sync.given(node("a", ""), backend("1")).takeQueued();
    assertEquals(List.of("a"), sync.removed(node("a", "")).takeQueued());
    assertEquals(55 * Times.SECOND, sync.pass(5).run("a").againNanos());

    sync.pass(55).run("a").answer(ClusterObjects::missing);

    assertEquals("Failed", sync.status(ApiKind.POD).text("phase"));
    assertEquals("DisruptionTarget True DeletionByPodGC", conditions(sync.status(ApiKind.POD)));
  }

  @Test
  void nodeThatReturnsEndsItsQuarantine() {
    sync.given(backend("1")).run("a").given(node("a", "")).pass(20).run("a");
    assertEquals(NEVER, sync.againNanos());
    assertEquals(40 * Times.SECOND, sync.removed(node("a", "")).pass(20).run("a").againNanos());
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 500})
  void podStaysUnlessTheServerSaysThatItsNodeIsGone(int code) {
    sync.given(backend("1"));
    assertEquals("GET nodes a", collect(_ -> failure(code)));
    assertEquals(LiveReads.RETRY_NANOS, sync.againNanos());
  }

  @Test
  void podThatOnlyAFinalizerHoldsIsNotDeletedAgain() {
    sync.given(backend("1 failed deleting").with("metadata.deletionGracePeriodSeconds", 0));
    assertEquals(null, collect(ClusterObjects::missing));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          within the limit       | 1 failed, 2 succeeded, 3                                          |   |
          the oldest go first    | 1 failed age=1, 2 succeeded age=4, 3 failed age=3, 4 failed age=2 |   | DELETE pods 2, DELETE pods 3
          but after evicted ones | 1 failed age=1, 2 succeeded age=4, 3 failed age=3                 | 1 | DELETE pods 1
          """)
  void finishedPodsBeyondTheLimitAreRemoved(
      String claim, String pods, String evicted, String expected) {
    sync.given(node("a", ""), backend("9 failed")).removed(backend("9")).takeQueued();
    items(pods).stream()
        .map(ClusterObjects::backend)
        .forEach(pod ->
            sync.given(pod.with("status.reason", pod.name().equals(evicted) ? "Evicted" : null)));
    assertEquals(expected, collect(ClusterObjects::missing), claim);
  }
}
