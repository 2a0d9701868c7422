package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.labelled;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.service;
import static dev.swarmsim.kubernetes.controller.Workloads.assertHas;
import static dev.swarmsim.kubernetes.controller.Workloads.describe;
import static dev.swarmsim.kubernetes.controller.Workloads.writes;
import static dev.swarmsim.kubernetes.controller.Workloads.written;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the slices of Endpoints that a user has written. */
class EndpointsMirrorTest {
  private static final String KEY = "default/web";
  private static final Tree MANUAL = service("selector: null");
  private static final Tree ENDPOINTS =
      endpoints("{ports: [{port: 1}], addresses: [{ip: 10.0.0.1, hostname: h, nodeName: a}]}");

  private final Sync sync = new Sync(new EndpointsMirror());

  private static Tree endpoints(String subsets) {
    return Sync.object(ApiKind.ENDPOINTS, "web", "subsets: [" + subsets + "]");
  }

  private Tree slice() {
    return written(sync.given(MANUAL, labelled(ENDPOINTS, "db")).run(KEY), ApiKind.ENDPOINT_SLICE)
        .with("metadata.name", "s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                                                                   |
          {ports: [{port: 1}], addresses: [{ip: 10.0.0.1}], notReadyAddresses: [{ip: 10.0.0.2}]}               | [10.0.0.1 true, 10.0.0.2 false]
          {ports: [{port: 1}], addresses: [{ip: 10.0.0.1}]}, {ports: [{port: 1}], addresses: [{ip: 10.0.0.2}]} | [10.0.0.1 true, 10.0.0.2 true]
          {ports: [{port: 1}], addresses: [{ip: 10.0.0.1}]}, {ports: [{port: 2}], addresses: [{ip: 10.0.0.1}]} | [10.0.0.1 true], [10.0.0.1 true]
          {ports: [{port: 1}], addresses: [{ip: nonsense}]}                                                    |
          """)
  void addressesAreGroupedByTheirPorts(String subsets, String expected) {
    sync.given(MANUAL, endpoints(subsets)).run(KEY);
    assertEquals(
        expected,
        describe(
            sync.requests().stream()
                .map(request ->
                    request.tree().trees("endpoints").stream()
                        .map(one ->
                            one.texts("addresses").getFirst() + " " + one.flag("conditions.ready"))
                        .toList()
                        .toString())));
  }

  @Test
  void sliceCopiesItsEndpointsOnce() {
    Tree slice = slice();
    assertHas(
        "ports: [{name: '', port: 1, protocol: TCP}], endpoints: [{addresses: [10.0.0.1], hostname:"
            + " h, nodeName: a, conditions: {ready: true}}]",
        slice);
    assertHas(
        "app: db, kubernetes.io/service-name: web, endpointslice.kubernetes.io/managed-by:"
            + " endpointslicemirroring-controller.k8s.io",
        slice.labels());
    assertEquals("Endpoints", Owners.controller(slice).text("kind"));
    assertEquals(null, writes(sync.given(slice).run(KEY)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"selector", "no service", "label"})
  void sliceIsDeletedWhenMirroringEnds(String cause) {
    sync.given(slice()).takeQueued();
    switch (cause) {
      case "selector" -> sync.given(service(""));
      case "no service" -> sync.removed(MANUAL);
      default -> sync.given(ENDPOINTS.withLabel("endpointslice.kubernetes.io/skip-mirror", "true"));
    }
    assertEquals(List.of(KEY), sync.takeQueued());
    assertEquals("delete s", writes(sync.run(KEY)));
  }

  @Test
  void deletedSliceQueuesItsServiceUnlikeEndpointsOfASelector() {
    Tree slice = slice();
    sync.given(slice).takeQueued();
    assertEquals(List.of(KEY), sync.removed(slice).takeQueued());
    sync.given(service("")).takeQueued();
    assertEquals(List.of(), sync.given(ENDPOINTS, labelled(service(""), "x")).takeQueued());
  }
}
