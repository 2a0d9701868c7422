package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.definition;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.deleted;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.labelled;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.node;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.widget;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.words;
import static dev.swarmsim.kubernetes.controller.Workloads.assertHas;
import static dev.swarmsim.kubernetes.controller.Workloads.describe;
import static dev.swarmsim.kubernetes.controller.Workloads.writes;
import static dev.swarmsim.kubernetes.controller.Workloads.written;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the deletion of dependents, and the policies Orphan and Foreground. */
class GarbageCollectorTest {
  private static final String CHILD = "SECRET default/child";

  private final Sync sync = new Sync(new GarbageCollector());

  private static Tree owner(String name) {
    return Sync.object(ApiKind.CONFIG_MAP, name, "");
  }

  private static Tree held(Tree object, String finalizer) {
    return deleted(object).plus(Owners.FINALIZERS, finalizer);
  }

  private static Tree dependent(String name, Tree... owners) {
    return Sync.object(ApiKind.SECRET, name, "")
        .with(
            Owners.PATH,
            Stream.of(owners)
                .map(one -> Owners.reference(one).put("blockOwnerDeletion", true))
                .toList());
  }

  private static Tree named(String name) {
    return name.equals("unknown") ? widget(name) : owner(name);
  }

  /** Returns the write in short: a deletion's policy, or the owners that an update leaves. */
  private String outcome() {
    return describe(
        sync.requests().stream()
            .map(request ->
                switch (request.verb()) {
                  case DELETE -> request.tree().text("propagationPolicy");
                  case UPDATE ->
                      "keeps "
                          + request.tree().trees(Owners.PATH).stream()
                              .map(one -> one.text("name"))
                              .toList();
                  default -> "reads " + request.name();
                }));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          present                 |
          gone                    | Background
          gone present            | keeps [present]
          waiting                 | Background
          waiting gone            | Background
          waiting present         | keeps [present]
          terminating             |
          unseen                  | reads unseen
          gone unseen             | reads unseen
          unknown                 |
          gone unknown            |
          waiting unknown present |
          """)
  void objectGoesWithItsLastOwner(String owners, String expected) {
    sync.given(
        owner("present"),
        owner("gone"),
        held(owner("waiting"), "foregroundDeletion"),
        held(owner("terminating"), "example.com/hold"));
    sync.given(
        dependent(
            "child", words(owners).stream().map(GarbageCollectorTest::named).toArray(Tree[]::new)));
    sync.removed(owner("gone")).run(CHILD);
    assertEquals(expected, outcome());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the owner is gone           | 404 |       | 0 | Background
          another object has its name | 200 | other | 0 | Background
          the cache is behind         | 200 | uid-a | 5 | reads a
          the server fails            | 500 |       | 5 | reads a
          """)
  void serverDecidesOnAnOwnerThatTheCacheLacks(
      String claim, int code, String uid, long delay, String expected) {
    sync.given(owner("a").with("metadata.uid", "stale"), dependent("child", owner("a"))).run(CHILD);
    sync.answer(_ -> new ApiResult(code, Tree.EMPTY.with("metadata.uid", uid), List.of()));
    assertEquals(delay * Times.SECOND, sync.againNanos(), claim);
    sync.run(CHILD);
    assertEquals(expected, outcome(), claim);
  }

  @Test
  void deletionFailsIfTheObjectHasChanged() {
    sync.given(owner("a"), dependent("child", owner("a"))).removed(owner("a")).run(CHILD);
    assertHas(
        "preconditions: {uid: uid-child, resourceVersion: '2'}", written(sync, ApiKind.SECRET));
  }

  @Test
  void ownerInAnotherNamespaceIsAbsentOnlyThere() {
    Tree stray = dependent("child", owner("a")).with("metadata.namespace", "shop");
    sync.given(stray, dependent("child", owner("a")))
        .run("SECRET shop/child")
        .answer(ClusterObjects::missing);
    assertEquals("delete child", writes(sync.run("SECRET shop/child")));
    assertEquals("get a", writes(sync.run(CHILD)));
  }

  @Test
  void objectWithoutANamespaceKeepsANamespacedOwner() {
    assertEquals(
        null, writes(sync.given(Owners.controlledBy(node("n", ""), owner("a"))).run("NODE /n")));
  }

  @Test
  void ownerWithoutANamespaceTakesItsDependentsFromAll() {
    sync.given(node("n", ""), dependent("child", node("n", "")));
    assertEquals(null, writes(sync.run(CHILD)));
    assertEquals("delete child", writes(sync.removed(node("n", "")).run(CHILD)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Namespaced | default/w Widget.example.com
          Cluster    | /w Widget.example.com
          """)
  void ownerIsReadOnceItsKindIsDefined(String scope, String read) {
    sync.given(dependent("child", widget("w")), dependent("other", widget("w")));
    sync.run(CHILD).run("SECRET default/other").removed(dependent("other")).takeQueued();
    assertEquals(List.of(CHILD), sync.given(definition(scope)).takeQueued());
    assertEquals(read, sync.run(CHILD).requests().getFirst().key());
  }

  @Test
  void ownerThatWentWithItsDefinitionIsGone() {
    sync.given(definition("Namespaced"), widget("w"), dependent("child", widget("w")));
    assertEquals(
        "delete child",
        writes(sync.removed(widget("w")).removed(definition("Namespaced")).run(CHILD)));
  }

  @Test
  void onlyTheLast500AbsentOwnersAreRemembered() {
    for (int i = 0; i <= 500; i++) {
      sync.given(owner("o" + i), dependent("d" + i, owner("o" + i))).removed(owner("o" + i));
    }
    assertEquals("get o0", writes(sync.run("SECRET default/d0")));
    assertEquals("delete d1", writes(sync.run("SECRET default/d1")));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          its own finalizer asks for orphans  | false | orphan             | false | Orphan
          or for the foreground               | false | foregroundDeletion | false | Foreground
          its dependents go in the background | false | other              | true  | Background
          unless its owner waits              | true  | other              | true  | Foreground
          which overrides its finalizer       | true  | orphan             | true  | Foreground
          """)
  void policyIsPassedOn(
      String claim, boolean waits, String finalizer, boolean hasDependent, String expected) {
    Tree child = dependent("child", owner("a")).plus(Owners.FINALIZERS, finalizer);
    sync.given(
        held(owner("a"), "foregroundDeletion"),
        child,
        hasDependent ? dependent("grandchild", child) : owner("b"));
    if (!waits) {
      sync.removed(owner("a"));
    }
    sync.run(CHILD);
    assertEquals(expected, outcome(), claim);
  }

  @Test
  void cycleOfOwnersIsUnblockedBeforeItIsDeleted() {
    Tree child = dependent("child", owner("a"));
    sync.given(Owners.controlledBy(held(owner("a"), "foregroundDeletion"), child), child)
        .run(CHILD);
    Tree unblocked = written(sync, ApiKind.SECRET);
    assertTrue(unblocked.trees(Owners.PATH).getFirst().isOff("blockOwnerDeletion"));
    sync.given(unblocked).run(CHILD);
    assertEquals("Foreground", outcome());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          foregroundDeletion | true  |
          foregroundDeletion | false | update a
          foregroundDeletion |       | update a
          orphan             | true  | update child
          orphan             | false | update child
          orphan             |       | update a
          example.com/other  |       |
          """)
  void ownerIsReleasedAfterItsDependents(String finalizer, Boolean blocks, String expected) {
    if (blocks != null) {
      sync.given(
          dependent("child", owner("a"), owner("b"))
              .edit(
                  Owners.PATH,
                  one -> one.put("blockOwnerDeletion", blocks || one.text("name").equals("b"))));
    }
    sync.given(held(owner("a"), finalizer).plus(Owners.FINALIZERS, "kept"))
        .run("CONFIG_MAP default/a");

    assertEquals(expected, writes(sync));
    if ("update a".equals(expected)) {
      assertEquals(List.of("kept"), written(sync, ApiKind.CONFIG_MAP).texts(Owners.FINALIZERS));
    } else if (expected != null) {
      assertEquals("keeps [b]", outcome());
    }
  }

  @Test
  void ownersAndDependentsQueueEachOther() {
    Tree child = dependent("child", owner("a"));
    String key = "CONFIG_MAP default/a";
    assertEquals(List.of(CHILD), sync.given(owner("a"), child).takeQueued());
    assertEquals(List.of(), sync.given(labelled(child, "x")).takeQueued());
    assertEquals(List.of(), sync.removed(child).takeQueued());
    sync.given(child).takeQueued();
    assertEquals(List.of(key), sync.given(held(owner("a"), "orphan")).takeQueued());
    assertEquals(
        List.of(key, CHILD), sync.given(held(owner("a"), "foregroundDeletion")).takeQueued());
    assertEquals(List.of(key), sync.removed(child).takeQueued());
    sync.given(child).takeQueued();
    assertEquals(List.of(CHILD), sync.removed(owner("a")).takeQueued());
  }
}
