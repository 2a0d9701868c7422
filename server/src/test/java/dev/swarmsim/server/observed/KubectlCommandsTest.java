package dev.swarmsim.server.observed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.server.EndpointName;
import dev.swarmsim.server.kube.KubeApiObserver;
import dev.swarmsim.server.kube.KubectlCommands;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KubectlCommandsTest {
  private static final String CORE = " /api/v1/namespaces/default/";
  private static final String DEPLOYMENTS = " /apis/apps/v1/namespaces/default/deployments";
  private static final String WEB =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: web, image: "nginx:1", env: [{name: A, value: "it's\\n$B"}]}]
      """;

  private final TranslatedWorlds worlds;

  KubectlCommandsTest() throws ScenarioException {
    worlds =
        new TranslatedWorlds(
            "{orchestrator: kubernetes, control-planes: 3, workers: 1}",
            EndpointName::api,
            stage -> new KubectlCommands(stage, Optional.empty()));
  }

  private String roundTrip(String request, String type, String body) {
    ClientCommand command = worlds.send(request, type, body);
    assertEquals(List.of(), command.omissions());
    worlds.assertEqualObjects(KubeApiObserver::new);
    return command.line();
  }

  @Test
  void simpleChangesGetTheirOwnCommands() {
    assertEquals("create -f deployment-web.yaml", roundTrip("POST" + DEPLOYMENTS, "json", WEB));
    assertEquals(
        "set image deployment/web web=nginx:2",
        roundTrip(
            "PUT" + DEPLOYMENTS + "/web",
            "json",
            WEB.replace("nginx:1", "nginx:2")
                .replace(
                    "{name: web}",
                    "{name: web, annotations: {deployment.kubernetes.io/revision: '1'}}")));
    assertEquals(
        "scale deployment/web --replicas 0",
        roundTrip(
            "PATCH" + DEPLOYMENTS + "/web/scale",
            "json-patch+json",
            "[{op: replace, path: /spec/replicas, value: 0}]"));
    assertEquals(
        "cordon w1",
        roundTrip("PATCH /api/v1/nodes/w1", "merge-patch+json", "spec: {unschedulable: true}"));
    assertEquals(
        "delete deployment --all --cascade=foreground --wait=false",
        roundTrip("DELETE" + DEPLOYMENTS, "json", "propagationPolicy: Foreground"));
    assertEquals("create -f deployment-web-2.yaml", roundTrip("POST" + DEPLOYMENTS, "json", WEB));
  }

  @Test
  void serverSideApplyCreatesAndRemovesFields() {
    String apply = "PATCH" + DEPLOYMENTS + "/web?fieldManager=test";
    roundTrip(apply, "apply-patch+yaml", WEB);
    assertEquals("", roundTrip(apply, "apply-patch+yaml", WEB));
    roundTrip(apply, "apply-patch+yaml", WEB.replace("name: A", "name: C"));
  }

  @Test
  void customResourceIsCreatedPatchedAndDeleted() {
    roundTrip(
        "POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions",
        "json",
        """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: shops.a.dev}
        spec:
          group: a.dev
          scope: Namespaced
          names: {kind: Shop, plural: shops}
          versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
        """);
    String path = " /apis/a.dev/v1/namespaces/kube-system/shops/one?fieldManager=test";
    String shop = "{apiVersion: a.dev/v1, kind: Shop, metadata: {name: one}, spec: {a: 0.5}}";
    roundTrip("PATCH" + path, "apply-patch+yaml", shop);
    roundTrip("PATCH" + path, "apply-patch+yaml", shop.replace("a: 0.5", "b: 'no'"));
    roundTrip("PATCH" + path, "json-patch+json", "[{op: add, path: /spec/c, value: [1]}]");
    roundTrip("DELETE" + path, "json", "{}");
  }

  private static List<String> pods(WorldStage stage) {
    return KubeCluster.of(stage.cluster()).software().objects().in(ApiKind.POD, "default").stream()
        .map(Tree::name)
        .toList();
  }

  @Test
  void evictionDeletesOneReplicaWithoutItsGeneratedName() {
    worlds.send("POST" + DEPLOYMENTS, WEB);
    String pod = pods(worlds.served).getFirst();
    List<String> before = pods(worlds.scripted);
    ClientCommand command =
        worlds.send(
            "POST" + CORE + "pods/" + pod + "/eviction",
            "{apiVersion: policy/v1, kind: Eviction, metadata: {name: " + pod + "}}");
    assertFalse(command.line().contains(pod));
    assertEquals(1, pods(worlds.scripted).stream().filter(before::contains).count());
  }

  @Test
  void writesWithoutACommandAreNamed() {
    assertEquals(ClientCommand.NONE, worlds.send("POST" + DEPLOYMENTS + "?dryRun=All", WEB));
    worlds.send("POST" + DEPLOYMENTS, WEB);
    assertEquals(
        ClientCommand.omitting("a rejected update of the deployment web"),
        worlds.send(
            "PUT" + DEPLOYMENTS + "/web",
            WEB.replace("{name: web}", "{name: web, resourceVersion: '1'}")));
    assertEquals(
        ClientCommand.omitting("a write of the subresource status"),
        worlds.send("PUT" + DEPLOYMENTS + "/web/status", WEB));
    assertEquals(
        ClientCommand.omitting("a release record of Helm"),
        worlds.send("POST" + CORE + "secrets", "{metadata: {name: r}, type: helm.sh/release.v1}"));
  }

  @Test
  void writeWithoutAQuorumStaysACommand() {
    worlds.served.crash(List.of("cp2", "cp3"));
    worlds.scripted.crash(List.of("cp2", "cp3"));
    assertEquals("create -f deployment-web.yaml", worlds.send("POST" + DEPLOYMENTS, WEB).line());
  }
}
