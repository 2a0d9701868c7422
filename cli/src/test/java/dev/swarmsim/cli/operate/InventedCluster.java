package dev.swarmsim.cli.operate;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.imported.ImportedKinds;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the objects of a cluster as its API server would return them. It begins with n1 to n3, of
 * 4 CPUs each and in three zones.
 */
final class InventedCluster {
  private static final String DATE = "2026-03-01T10:00:00Z";

  final List<Tree> objects = new ArrayList<>();

  InventedCluster() {
    for (int i = 1; i <= 3; i++) {
      add(
          ApiKind.NODE,
          "/n" + i,
          """
          {metadata: {labels: {kubernetes.io/hostname: n%s, topology.kubernetes.io/zone: z%1$s, example.org/pool: general}},
           status: {capacity: {cpu: 4, memory: 8Gi, pods: 500}, allocatable: {cpu: 4, memory: 8Gi, pods: 500},
             nodeInfo: {kubeletVersion: v1.34.1}, conditions: [{type: Ready, status: "True"}]}}
          """
              .formatted(i));
    }
  }

  static Tree yaml(String text) {
    return (Tree) ManifestYaml.read(text);
  }

  Tree add(ApiKind kind, String key, String fields) {
    return add(kind, key, yaml(fields));
  }

  private Tree add(ApiKind kind, String key, Tree fields) {
    String[] name = key.split("/", 2);
    if (!name[0].isEmpty() && all(ApiKind.NAMESPACE).noneMatch(one -> one.name().equals(name[0]))) {
      add(ApiKind.NAMESPACE, "/" + name[0], "{}");
    }
    objects.add(
        MergePatch.plain(kind.named(name[0], name[1]), fields)
            .with("metadata.uid", kind + "-" + name[0] + name[1])
            .with("metadata.creationTimestamp", DATE)
            .with("metadata.generation", 1));
    return objects.getLast();
  }

  Stream<Tree> all(ApiKind kind) {
    return objects.stream().filter(one -> one.text("kind").equals(kind.kind()));
  }

  private static Tree template(String app, String cpu) {
    return yaml(
        """
        {metadata: {labels: {app: %s}}, spec: {containers: [{name: main, image: "example.org/%1$s:1", env: [{name: TOKEN, value: PLANTED}],
          resources: {requests: {cpu: %s}}, readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}}]}}
        """
            .formatted(app, cpu));
  }

  /** Adds a deployment with a ready pod on each of some nodes. */
  InventedCluster deployment(String key, String cpu, String... nodes) {
    Tree template = template(key.substring(key.indexOf('/') + 1), cpu);
    Function<Tree, Tree> workload =
        pod ->
            yaml("{spec: {replicas: %s}, status: {replicas: %1$s, readyReplicas: %1$s}}"
                    .formatted(nodes.length))
                .with("metadata.labels", pod.labels())
                .with("spec.selector.matchLabels", pod.labels())
                .with("spec.template", pod);
    Tree hashed = template.withLabel("pod-template-hash", "abc");
    return pods(
        add(
            ApiKind.REPLICA_SET,
            key + "-abc",
            Owners.controlledBy(
                workload.apply(hashed), add(ApiKind.DEPLOYMENT, key, workload.apply(template)))),
        hashed,
        nodes);
  }

  /** Adds pods in the namespace shop whose owner is not saved. */
  InventedCluster owned(String version, String kind, String name, String... nodes) {
    return pods(
        yaml(
            "{apiVersion: %s, kind: %s, metadata: {namespace: shop, name: %s, uid: %3$s}}"
                .formatted(version, kind, name)),
        template(name, "100m"),
        nodes);
  }

  private InventedCluster pods(Tree owner, Tree template, String... nodes) {
    for (int i = 0; i < nodes.length; i++) {
      add(
          ApiKind.POD,
          owner.key() + "-" + i,
          MergePatch.plain(
              Owners.controlledBy(template, owner),
              yaml(
                  """
                  {spec: {nodeName: %s, tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}]},
                   status: {phase: Running, podIP: 10.200.%s.%s, startTime: "%s", conditions: [{type: Ready, status: "True"}],
                     containerStatuses: [{name: main, ready: true, started: true, state: {running: {startedAt: "%4$s"}}}]}}
                  """
                      .formatted(nodes[i], objects.size() / 200, objects.size() % 200 + 2, DATE))));
    }
    return this;
  }

  /** Returns a list as the API server sends it, whose items have no kind. */
  Tree list(ApiKind kind, String namespace) {
    return kind.typed(Tree.EMPTY)
        .put("kind", kind.kind() + "List")
        .put(
            "items",
            all(kind)
                .filter(one -> one.namespace().equals(namespace))
                .map(one -> one.without("kind").without("apiVersion"))
                .toList());
  }

  /** Returns what the save command prints if it cannot read some kinds. */
  String saved(ApiKind... unread) {
    return Stream.concat(
            objects.stream(),
            ImportedKinds.ALL.stream()
                .filter(kind -> !List.of(unread).contains(kind))
                .map(kind -> Tree.of("read", ImportedKinds.resource(kind))))
        .map(Tree::toString)
        .collect(Collectors.joining("\n"));
  }
}
