package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.deleted;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.labelled;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.node;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.pod;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.tainted;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.words;
import static dev.swarmsim.kubernetes.controller.Workloads.NEVER;
import static dev.swarmsim.kubernetes.controller.Workloads.conditions;
import static dev.swarmsim.kubernetes.controller.Workloads.describe;
import static dev.swarmsim.kubernetes.controller.Workloads.failing;
import static dev.swarmsim.kubernetes.controller.Workloads.items;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks when a NoExecute taint deletes a pod. */
class TaintEvictionTest {
  private static final String KEY = "default/p";

  private final Sync sync = new Sync(new TaintEviction());

  /** Returns a pod on node a that tolerates some keys, each for ever or as {@code key=seconds}. */
  private static Tree tolerating(String cell) {
    Tree pod = pod("p", "nodeName: a");
    for (String word : words(cell)) {
      String[] pair = word.split("=", 2);
      pod =
          pod.plus(
              "spec.tolerations",
              Tree.of("key", pair[0], "operator", "Exists", "effect", "NoExecute")
                  .put("tolerationSeconds", pair.length == 1 ? null : Long.valueOf(pair[1])));
    }
    return pod;
  }

  /** Returns the seconds until the deletion; null for never. */
  private Long secondsLeft(String taints) {
    if (!sync.given(tainted(node("a", ""), taints)).run(KEY).requests().isEmpty()) {
      return 0L;
    }
    return sync.againNanos() == NEVER ? null : sync.againNanos() / Times.SECOND;
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no taint                           |                                     |              |
          another effect                     | x:NoSchedule y:PreferNoSchedule     |              |
          no toleration                      | x:NoExecute                         |              | 0
          a toleration without a limit       | x:NoExecute                         | x            |
          a limited one                      | x:NoExecute                         | x=300        | 300
          zero seconds                       | x:NoExecute                         | x=0          | 0
          negative seconds                   | x:NoExecute                         | x=-5         | 0
          one of two taints is not tolerated | x:NoExecute y:NoExecute             | x            | 0
          the shortest toleration counts     | x:NoExecute y:NoExecute z:NoExecute | x=300 y=20 z | 20
          but only the first for each taint  | x:NoExecute                         | x=300 x=20   | 300
          and none for an absent taint       | x:NoExecute                         | x y=20       |
          """)
  void podStaysAsLongAsItToleratesAllTaints(
      String claim, String taints, String tolerations, Long seconds) {
    sync.given(tolerating(tolerations));
    assertEquals(seconds, secondsLeft(taints), claim);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the same taint                | x:NoExecute             | 200 |
          an exchanged taint            | y:NoExecute             | 200 |
          a taint that is not tolerated | x:NoExecute z:NoExecute | 0   |
          no taint                      |                         |     | TaintManagerEviction: Cancelling deletion of Pod default/p
          """)
  void firstDeadlineStaysUntilTheTaintsAreGone(
      String claim, String later, Long seconds, String event) {
    sync.given(tolerating("x=300 y=300"));
    secondsLeft("x:NoExecute");
    sync.pass(100);
    assertEquals(seconds, secondsLeft(later), claim);
    assertEquals(event, describe(sync.events().stream()));
  }

  @Test
  void newTaintOrANewPodOfTheSameNameCountsFromTheStart() {
    sync.given(tolerating("x=300"));
    secondsLeft("x:NoExecute");
    secondsLeft(null);
    sync.pass(100);
    assertEquals(300, secondsLeft("x:NoExecute"));
    sync.removed(tolerating(null)).pass(100).given(tolerating("x=300"));
    assertEquals(300, secondsLeft("x:NoExecute"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | PATCH pods p/status, DELETE pods p | TaintManagerEviction: Marking for deletion Pod default/p
          500 | PATCH pods p/status                |
          """)
  void podIsMarkedBeforeItIsDeleted(int code, String expected, String event) {
    sync.given(tolerating(null), tainted(node("a", ""), "x:NoExecute"))
        .run(KEY)
        .answer(failing(code, ""));
    assertEquals(items(expected), sync.summary());
    assertEquals(
        "DisruptionTarget True DeletionByTaintManager", conditions(sync.status(ApiKind.POD)));
    assertEquals(event, describe(sync.events().stream()));
  }

  @Test
  void deadlineStaysWhenTheNodeIsDeleted() {
    sync.given(tolerating("x=300"));
    secondsLeft("x:NoExecute");
    sync.removed(node("a", "")).pass(300).run(KEY);
    assertEquals(
        "DisruptionTarget True DeletionByTaintManager", conditions(sync.status(ApiKind.POD)));
  }

  @Test
  void podIsDeletedOnlyOnce() {
    Tree marked = Pods.disrupted(tolerating(null), "DeletionByTaintManager", "", 0);
    sync.given(marked);
    assertEquals(0, secondsLeft("x:NoExecute"));
    sync.given(deleted(marked));
    assertEquals(null, secondsLeft("x:NoExecute"));
  }

  @Test
  void changeOfTaintsOrTolerationsQueuesThePod() {
    Tree node = tainted(node("a", ""), "x:NoExecute");
    assertEquals(
        List.of(),
        sync.given(tolerating("x"), tainted(node("a", ""), "x:NoSchedule")).takeQueued());
    assertEquals(List.of(KEY), sync.given(node).takeQueued());
    assertEquals(
        List.of(), sync.given(labelled(node, "x"), labelled(tolerating("x"), "x")).takeQueued());
    assertEquals(List.of(KEY), sync.given(tolerating("x y")).takeQueued());
    assertEquals(List.of(KEY), sync.given(node("a", "")).takeQueued());
  }
}
