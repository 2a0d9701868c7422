package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.backend;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.deleted;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.flow;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.node;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.service;
import static dev.swarmsim.kubernetes.controller.Workloads.describe;
import static dev.swarmsim.kubernetes.controller.Workloads.failing;
import static dev.swarmsim.kubernetes.controller.Workloads.writes;
import static dev.swarmsim.kubernetes.controller.Workloads.written;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how endpoints are divided among slices, with as few writes as possible. */
class SliceWriterTest {
  private static final String KEY = "default/web";

  private final Sync sync =
      new Sync(new EndpointSliceController()).given(node("a", ""), service(""));
  private int created;

  private void addPods(int first, int last) {
    IntStream.rangeClosed(first, last).forEach(i -> sync.given(backend("" + i)));
  }

  /** Syncs, stores the slices as s0, s1 and so on, and returns each write with its size. */
  private String run() {
    var writes = new ArrayList<String>();
    for (ApiRequest request : sync.run(KEY).requests()) {
      if (request.verb() == ApiRequest.Verb.DELETE) {
        sync.removed(stored(request.name()));
        writes.add("delete " + request.name());
      } else {
        Tree slice =
            request.name().isEmpty()
                ? request.tree().with("metadata.name", "s" + created++)
                : request.tree();
        sync.given(slice);
        writes.add(slice.name() + "=" + slice.trees("endpoints").size());
      }
    }
    return describe(writes.stream());
  }

  private Tree stored(String name) {
    return sync.objects().find(ApiKind.ENDPOINT_SLICE, "default", name).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0   | s0=0
          100 | s0=100
          250 | s0=100, s1=100, s2=50
          """)
  void slicesHoldAHundredAndAreWrittenOnce(int pods, String expected) {
    addPods(1, pods);
    assertEquals(expected, run());
    sync.pass(9);
    assertEquals(null, run());
  }

  @Test
  void endpointsStayInTheirSlicesAndAnEmptyOneGoes() {
    addPods(100, 201);
    run();
    sync.removed(backend("100"));
    assertEquals("s0=99", run());
    sync.given(backend("201 unready"));
    assertEquals("s1=2", run());
    sync.removed(backend("200")).removed(backend("201"));
    assertEquals("delete s1", run());
    addPods(1, 3);
    assertEquals("s0=100, s2=2", run());
  }

  @Test
  void oneSliceServesFromThePlaceholderThroughANewPortAndBack() {
    run();
    addPods(1, 1);
    assertEquals("s0=1", run());
    sync.given(service("ports: [{port: 81}]"));
    assertEquals("s0=1", run());
    assertEquals(81, stored("s0").trees("ports").getFirst().number("port"));
    sync.removed(backend("1"));
    assertEquals("s0=0", run());
  }

  @Test
  void endpointInTwoSlicesStaysInOne() {
    addPods(1, 1);
    run();
    sync.given(stored("s0").with("metadata.name", "twin"));
    assertEquals("delete twin", run());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          one of an earlier service is deleted  | metadata: {ownerReferences: [{uid: earlier, controller: true}]}  | delete s0, s1=0
          one that is being deleted is replaced | metadata: {deletionTimestamp: '2027-01-01T00:00:00Z'}            | s1=0
          one of another manager is left alone  | metadata: {labels: {endpointslice.kubernetes.io/managed-by: me}} | s1=0
          a label of its own is removed         | metadata: {labels: {mine: x}}                                    | s0=0
          """)
  void changedSliceIsRepaired(String claim, String change, String expected) {
    run();
    sync.takeQueued();
    assertEquals(
        List.of(KEY), sync.given(MergePatch.plain(stored("s0"), flow(change))).takeQueued());
    assertEquals(expected, run(), claim);
  }

  @Test
  void deletedServiceGetsNoNewSlice() {
    sync.given(deleted(service("")));
    assertEquals(null, run());
  }

  private Tree createUnseen() {
    Tree slice = written(sync.run(KEY), ApiKind.ENDPOINT_SLICE).with("metadata.name", "unseen");
    sync.answer(_ -> ApiResult.ok(slice));
    return slice;
  }

  @Test
  void sliceThatTheCacheLacksIsAwaitedForAMinute() {
    createUnseen();
    assertEquals(Times.MINUTE, sync.againNanos());
    assertEquals(List.of(), sync.pass(20).run(KEY).summary());
    assertEquals(40 * Times.SECOND, sync.againNanos());
    assertEquals("create web-", writes(sync.pass(40).run(KEY)));
  }

  @Test
  void waitEndsWithThatSliceOnly() {
    Tree slice = createUnseen();
    addPods(1, 1);
    sync.given(slice.with("metadata.name", "other"));
    assertEquals(null, run());
    sync.given(slice);
    assertEquals("other=1, delete unseen", run());
  }

  @Test
  void failedCreationIsRepeatedWithoutAWait() {
    assertEquals("create web-", writes(sync.run(KEY).answer(failing(500, "")).run(KEY)));
  }

  @Test
  void eachSliceKeepsItsPorts() {
    sync.given(service("ports: [{port: 80, targetPort: http}]"));
    IntStream.of(2, 1)
        .forEach(i -> {
          sync.given(
              backend("" + i)
                  .edit(
                      "spec.containers",
                      one -> one.plus("ports", Tree.of("name", "http", "containerPort", i))));
          assertEquals("s" + created + "=1", run());
        });
  }
}
