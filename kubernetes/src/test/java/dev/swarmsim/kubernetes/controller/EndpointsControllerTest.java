package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.backend;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.flow;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.labelled;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.service;
import static dev.swarmsim.kubernetes.controller.Workloads.assertHas;
import static dev.swarmsim.kubernetes.controller.Workloads.describe;
import static dev.swarmsim.kubernetes.controller.Workloads.items;
import static dev.swarmsim.kubernetes.controller.Workloads.writes;
import static dev.swarmsim.kubernetes.controller.Workloads.written;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the Endpoints of a service. */
class EndpointsControllerTest {
  private static final String KEY = "default/web";
  private static final Tree MANUAL = Sync.object(ApiKind.ENDPOINTS, "web", "");

  private final Sync sync = new Sync(new EndpointsController());

  private Tree run(String spec) {
    return written(sync.given(service(spec)).run(KEY), ApiKind.ENDPOINTS);
  }

  /** Returns each subset as its ports, its ready pods and its other pods. */
  private static String subsets(Tree endpoints) {
    return describe(
        endpoints.trees("subsets").stream()
            .map(one ->
                one.trees("ports").stream().map(port -> port.number("port")).toList()
                    + " "
                    + names(one, "addresses")
                    + " "
                    + names(one, "notReadyAddresses")));
  }

  private static List<String> names(Tree subset, String field) {
    return subset.trees(field).stream().map(one -> one.text("targetRef.name")).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                                          |                                                |
                                                          | 2, 1, 3 unready                                | [80] [1, 2] [3]
                                                          | 1 deleting, 2 failed, 3 succeeded, 4 relabeled |
          publishNotReadyAddresses: true                  | 1 deleting, 2 unready, 3 failed                | [80] [1, 2] []
          ports: [{name: a, port: 1}, {name: b, port: 2}] | 1                                              | [1, 2] [1] []
          ports: [{port: 80, targetPort: none}]           | 1                                              |
          clusterIP: None, ports: null                    | 1, 2 unready                                   | [] [1] [2]
          clusterIP: None, ports: null                    |                                                |
          """)
  void subsetsListThePodsThatCanServe(String spec, String pods, String expected) {
    sync.given(items(pods).stream().map(ClusterObjects::backend).toList());
    assertEquals(expected, subsets(run(spec)));
  }

  @Test
  void portThatOnlySomePodsHaveGetsItsOwnSubset() {
    sync.given(
        backend("1"),
        backend("2")
            .edit(
                "spec.containers",
                one -> one.plus("ports", flow("name: admin, containerPort: 9"))));
    assertEquals(
        "[80] [1, 2] [], [9] [2] []",
        subsets(run("ports: [{name: a, port: 80}, {name: b, port: 81, targetPort: admin}]")));
  }

  @Test
  void endpointsAreWrittenOnlyWhenTheyDiffer() {
    sync.given(backend("1"));
    Tree endpoints = run("clusterIP: None");
    assertEquals("create web", writes(sync));
    assertEquals(
        flow(
            "endpoints.kubernetes.io/managed-by: endpoint-controller,"
                + " service.kubernetes.io/headless: ''"),
        endpoints.labels());
    assertHas(
        "ip: 10.244.0.1, nodeName: a",
        endpoints.trees("subsets").getFirst().trees("addresses").getFirst());
    assertEquals(null, writes(sync.given(endpoints).pass(9).run(KEY)));
    assertEquals("update web", writes(sync.given(backend("1 unready")).run(KEY)));
    assertEquals(
        Sync.ago(-9),
        written(sync, ApiKind.ENDPOINTS).annotations().value(ServiceBackends.TRIGGER_TIME));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          999  | 1 |
          1000 | 0 | truncated
          """)
  void unreadyPodsAreCutFirstAboveAThousand(int ready, int unready, String annotation) {
    Tree pod = backend("1");
    IntStream.range(0, ready).forEach(i -> sync.given(pod.with("metadata.name", "p" + i)));
    sync.given(backend("2 unready"));
    Tree endpoints = run("");
    assertEquals(
        List.of(ready, unready),
        Stream.of("addresses", "notReadyAddresses")
            .map(field -> names(endpoints.trees("subsets").getFirst(), field).size())
            .toList());
    assertEquals(annotation, endpoints.annotations().get("endpoints.kubernetes.io/over-capacity"));
  }

  @Test
  void manualEndpointsStayUntilTheirServiceIsDeleted() {
    assertEquals(null, writes(sync.given(MANUAL).run(KEY)));
    assertEquals(null, writes(sync.given(service("selector: null")).run(KEY)));
    assertEquals("delete web", writes(sync.removed(service("")).run(KEY)));
    assertEquals(null, writes(sync.removed(MANUAL).run(KEY).given(MANUAL).run(KEY)));
  }

  @Test
  void newLeaderDeletesTheEndpointsOfAMissingService() {
    assertEquals(
        List.of(KEY),
        sync.given(MANUAL.withLabel("endpoints.kubernetes.io/managed-by", "endpoint-controller"))
            .takeQueued());
    assertEquals("delete web", writes(sync.run(KEY)));
  }

  @Test
  void servicesPodsAndDeletedEndpointsQueueTheKey() {
    assertEquals(List.of(KEY), sync.given(service("")).takeQueued());
    assertEquals(List.of(KEY), sync.given(backend("1")).takeQueued());
    sync.given(MANUAL).takeQueued();
    assertEquals(List.of(), sync.given(labelled(MANUAL, "x")).takeQueued());
    assertEquals(List.of(KEY), sync.removed(MANUAL).takeQueued());
  }
}
