package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.backend;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.flow;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.labelled;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.node;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.ready;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.service;
import static dev.swarmsim.kubernetes.controller.Workloads.assertHas;
import static dev.swarmsim.kubernetes.controller.Workloads.written;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which pods the slices of a service list, and how. */
class EndpointSliceControllerTest {
  private static final String KEY = "default/web";

  private final Sync sync =
      new Sync(new EndpointSliceController()).given(node("a", "").withLabel(Nodes.ZONE, "east"));

  private Tree slice(String spec, Tree... pods) {
    return written(sync.given(service(spec)).given(pods).run(KEY), ApiKind.ENDPOINT_SLICE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | 1                  | ready: true, serving: true, terminating: false
          false | 1 unready          | ready: false, serving: false, terminating: false
          false | 1 deleting         | ready: false, serving: true, terminating: true
          false | 1 deleting unready | ready: false, serving: false, terminating: true
          true  | 1 deleting unready | ready: true, serving: false, terminating: true
          true  | 1 failed           |
          false | 1 succeeded        |
          false | 1 relabeled        |
          false | 1 node=gone        |
          true  | 1 node=gone        | ready: true, serving: true, terminating: false
          """)
  void conditionsFollowThePod(boolean publishesAll, String pod, String expected) {
    assertEquals(
        expected == null ? List.of() : List.of(flow(expected)),
        slice(
                "publishNotReadyAddresses: " + publishesAll,
                backend(pod),
                backend("2").without("status.podIP"))
            .trees("endpoints")
            .stream()
            .map(one -> one.tree("conditions"))
            .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          web   | hostname: h
          other | hostname: null
          """)
  void endpointNamesItsPodAndItsPlace(String subdomain, String hostname) {
    assertHas(
        "addresses: [10.244.0.1], nodeName: a, zone: east, targetRef: {kind: Pod, namespace:"
            + " default, name: '1', uid: uid-1}, "
            + hostname,
        slice("", backend("1").with("spec.hostname", "h").with("spec.subdomain", subdomain))
            .trees("endpoints")
            .getFirst());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          port: 80                                            | name: '', port: 80, protocol: TCP
          name: w, port: 80, targetPort: 81, appProtocol: h2c | name: w, port: 81, protocol: TCP, appProtocol: h2c
          port: 80, targetPort: http                          | name: '', port: 8080, protocol: TCP
          port: 80, targetPort: http, protocol: UDP           |
          port: 80, targetPort: other                         |
          """)
  void portIsTheTargetInThePod(String port, String expected) {
    Tree pod =
        backend("1")
            .edit(
                "spec.containers",
                one -> one.plus("ports", flow("name: http, containerPort: 8080")));
    assertEquals(
        expected == null ? List.of() : List.of(flow(expected)),
        slice("ports: [{%s}]".formatted(port), pod).trees("ports"));
  }

  @Test
  void podsWithDifferentPortsAreInDifferentSlices() {
    slice(
        "ports: [{port: 80, targetPort: http}]",
        Stream.of(1, 2, 3)
            .map(i ->
                backend("" + i)
                    .edit(
                        "spec.containers",
                        one ->
                            one.plus(
                                "ports", Tree.of("name", "http", "containerPort", 8080 + i % 2))))
            .toArray(Tree[]::new));
    assertEquals(
        List.of(2, 1),
        sync.requests().stream().map(one -> one.tree().trees("endpoints").size()).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10.96.0.9 |
          None      | ''
          """)
  void sliceHasTheLabelsOfItsServiceAndIsOwnedByIt(String address, String headless) {
    Tree slice =
        written(
            sync.given(labelled(service("clusterIP: " + address), "shop")).run(KEY),
            ApiKind.ENDPOINT_SLICE);
    assertHas(
        "app: shop, kubernetes.io/service-name: web, endpointslice.kubernetes.io/managed-by:"
            + " endpointslice-controller.k8s.io",
        slice.labels());
    assertEquals(headless, slice.labels().get("service.kubernetes.io/headless"));
    assertHas("addressType: IPv4, metadata: {generateName: web-}", slice);
    assertEquals("uid-web", Owners.controller(slice).text("uid"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"selector: null", "type: ExternalName"})
  void serviceWithoutBackendsGetsNoSlice(String spec) {
    assertEquals(List.of(), sync.given(service(spec), backend("1")).run(KEY).summary());
  }

  @Test
  void podsWithAnAddressQueueTheServicesThatSelectThem() {
    sync.given(
            service("selector: null").with("metadata.name", "manual"),
            service("selector: {tier: front}").with("metadata.name", "narrow"))
        .takeQueued();
    assertEquals(List.of(KEY), sync.given(service("")).takeQueued());
    assertEquals(List.of(), sync.given(backend("1").without("status.podIP")).takeQueued());
    assertEquals(List.of(KEY), sync.given(backend("1")).takeQueued());
    assertEquals(List.of(KEY), sync.given(backend("1 unready")).takeQueued());
    assertEquals(List.of(KEY), sync.given(backend("1 relabeled")).takeQueued());
    assertEquals(List.of(), sync.removed(backend("1")).takeQueued());
  }

  @Test
  void newNodeQueuesTheServicesOfItsPods() {
    sync.given(service(""), backend("1 node=b")).takeQueued();
    assertEquals(List.of(KEY), sync.given(node("b", "")).takeQueued());
    assertEquals(List.of(), sync.given(ready(node("b", ""), "False")).takeQueued());
  }
}
