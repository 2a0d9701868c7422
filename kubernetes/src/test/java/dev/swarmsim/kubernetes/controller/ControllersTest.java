package dev.swarmsim.kubernetes.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.apiserver.LoneServer;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.PodScheduler;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks controllers and the scheduler on one API server. No kubelet runs, so no pod gets ready.
 */
class ControllersTest {
  private static final Tree SPEC =
      Tree.of("containers", List.of(Tree.of("name", "c", "image", "nginx")));

  private final LoneServer server =
      new LoneServer(
          Stream.concat(ControllerTable.create(false).stream(), Stream.of(new PodScheduler()))
              .toList());

  private static Tree workload(ApiKind kind, int replicas) {
    Tree labels = Tree.of("app", "web");
    return kind.named("default", "web")
        .with("spec.replicas", replicas)
        .with("spec.selector.matchLabels", labels)
        .with("spec.template.metadata.labels", labels)
        .with("spec.template.spec", SPEC);
  }

  private void addNode(String name, String zone) {
    server.create(
        ApiKind.NODE
            .named("", name)
            .withLabel(Nodes.HOSTNAME, name)
            .withLabel(Nodes.ZONE, zone)
            .with("status.allocatable", Tree.of("cpu", "1", "memory", "1Gi", "pods", "110"))
            .plus("status.conditions", Conditions.of("Ready", true, "", "")));
    server.pass(1);
  }

  private List<Tree> pods() {
    server.pass(5);
    return List.copyOf(server.objects().all(ApiKind.POD));
  }

  private Map<String, Long> podsByNode() {
    return pods().stream().collect(Collectors.groupingBy(Pods::node, Collectors.counting()));
  }

  @Test
  void largeReplicaSetGetsExactlyItsPods() {
    Tree set = server.create(workload(ApiKind.REPLICA_SET, 1700));
    assertEquals(1700, pods().size());
    server.must(ApiRequest.patch(ApiKind.REPLICA_SET, set, Tree.EMPTY.with("spec.replicas", 3)));
    assertEquals(3, pods().size());
  }

  @Test
  @Tag("slow")
  void endlessReplicasStopAtALimitAndSaySo() {
    server.create(workload(ApiKind.REPLICA_SET, Integer.MAX_VALUE));
    server.pass(10);
    assertEquals(5000, pods().size());
    Tree set = server.must(ApiRequest.get(ApiKind.REPLICA_SET, "default", "web"));
    assertTrue(
        Conditions.find(set, "ReplicaFailure")
            .text("message")
            .contains("swarmsim holds at most 5000 pods"));
  }

  @Test
  void rolloutThatNeverGetsReadyStaysWithinItsSurge() {
    Tree deployment = server.create(workload(ApiKind.DEPLOYMENT, 8));
    server.pass(1);
    server.must(
        ApiRequest.patch(
            ApiKind.DEPLOYMENT,
            deployment,
            Tree.EMPTY.with("spec.template.metadata.labels.v", "2")));
    assertEquals(10, pods().size());
  }

  @Test
  void statefulSetWaitsForItsFirstPod() {
    server.create(workload(ApiKind.STATEFUL_SET, 3));
    assertEquals(List.of("web-0"), pods().stream().map(Tree::name).toList());
  }

  @ParameterizedTest
  @CsvSource({"Background, 0", "Foreground, 0", "Orphan, 2"})
  void deletionPolicyDecidesOnThePods(String policy, int left) {
    Tree set = server.create(workload(ApiKind.REPLICA_SET, 2));
    server.pass(1);
    server.must(
        ApiRequest.delete(ApiKind.REPLICA_SET, set).withBodyField("propagationPolicy", policy));
    assertEquals(left, pods().size());
    assertEquals(0, server.objects().all(ApiKind.REPLICA_SET).size());
  }

  @Test
  void replicasSpreadOverNodes() {
    List.of("a", "b", "c").forEach(name -> addNode(name, "one"));
    server.create(workload(ApiKind.REPLICA_SET, 6));
    assertEquals(Map.of("a", 2L, "b", 2L, "c", 2L), podsByNode());
  }

  @Test
  void secondReplicaGoesToAnotherZone() {
    List.of("a", "b", "c").forEach(name -> addNode(name, "one"));
    addNode("d", "two");
    server.create(workload(ApiKind.REPLICA_SET, 2));
    assertEquals(1L, podsByNode().get("d"));
  }

  @Test
  void pendingPodSaysWhyAndTakesANewNode() {
    addNode("a", "one");
    server.create(
        workload(ApiKind.REPLICA_SET, 2)
            .edit(
                "spec.template.spec.containers",
                one -> one.with("resources.requests.cpu", "600m")));
    Tree pending =
        pods().stream().filter(pod -> Pods.node(pod).isEmpty()).findFirst().orElseThrow();
    assertTrue(
        Conditions.find(pending, "PodScheduled")
            .text("message")
            .startsWith("0/1 nodes are available: 1 Insufficient cpu."));
    addNode("b", "one");
    assertEquals(Map.of("a", 1L, "b", 1L), podsByNode());
  }

  @Test
  void noPodIsEvictedWhileAllNodesAreSilent() {
    addNode("a", "one");
    server.create(workload(ApiKind.REPLICA_SET, 1));
    server.pass(600);
    assertFalse(Conditions.holds(server.must(ApiRequest.get(ApiKind.NODE, "", "a")), "Ready"));
    assertEquals(List.of(false), pods().stream().map(Tree::isDeleting).toList());
  }

  private Tree define(String kind) {
    String plural = kind.toLowerCase(Locale.ROOT) + "s";
    Tree version =
        Tree.of("name", "v1", "served", true, "storage", true)
            .with(
                "schema.openAPIV3Schema",
                Tree.of("type", "object", "x-kubernetes-preserve-unknown-fields", true));
    return server.create(
        ApiKind.DEFINITION
            .named("", plural + ".example.com")
            .put(
                "spec",
                Tree.of(
                    "group",
                    "example.com",
                    "scope",
                    "Namespaced",
                    "names",
                    Tree.of("kind", kind, "plural", plural),
                    "versions",
                    List.of(version))));
  }

  private Tree createCustom(String kind) {
    Tree object =
        Tree.of(
            "apiVersion",
            "example.com/v1",
            "kind",
            kind,
            "metadata",
            Tree.of("name", "one", "namespace", "default"));
    return server.must(ApiRequest.create(ApiKind.CUSTOM, object).forTypeOf(object));
  }

  @Test
  void definitionTakesOnlyItsOwnObjectsAndTheirDependentsWithIt() {
    Tree widgets = define("Widget");
    define("Gadget");
    server.create(
        Owners.controlledBy(
            ApiKind.POD.named("default", "child").put("spec", SPEC), createCustom("Widget")));
    Tree gadget = createCustom("Gadget");
    assertEquals(1, pods().size());

    server.must(ApiRequest.delete(ApiKind.DEFINITION, widgets));
    assertEquals(List.of(), pods());
    assertEquals(List.of(gadget), List.copyOf(server.objects().all(ApiKind.CUSTOM)));
    assertEquals(1, server.objects().all(ApiKind.DEFINITION).size());
  }
}
