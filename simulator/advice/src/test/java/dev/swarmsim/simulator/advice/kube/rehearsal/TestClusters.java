package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.ImportedKinds;
import dev.swarmsim.simulator.kube.imported.PrivateValues;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Builds small clusters of Kubernetes, and imports them. */
public final class TestClusters {
  private record Saved(SortedMap<ApiKind, List<Tree>> objects, long nanos) {}

  /** Tests that import the same manifests share one run. */
  private static final Map<String, Saved> SAVED = new HashMap<>();

  private TestClusters() {}

  /**
   * Returns the manifest of a deployment; {@code spec} has further fields of its pods, each after a
   * comma.
   */
  public static String deployment(String name, int replicas, String cpu, String spec) {
    return """
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: %1$s}
    spec:
      replicas: %2$s
      selector: {matchLabels: {app: %1$s}}
      template:
        metadata: {labels: {app: %1$s}}
        spec: {containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: %3$s}}}]%4$s}
    """
        .formatted(name, replicas, cpu, spec);
  }

  /** Returns the manifest of a budget for the pods of a deployment. */
  public static String budget(String name, int minAvailable) {
    return """
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: %1$s}
    spec: {minAvailable: %2$s, selector: {matchLabels: {app: %1$s}}}
    """
        .formatted(name, minAvailable);
  }

  /**
   * Returns a cluster with these manifests, whose workers w1 to w3 have 2 CPUs and the zones a to
   * c.
   */
  public static ScenarioSpec cluster(String manifests) {
    return cluster(manifests, 1);
  }

  /** Like {@link #cluster(String)}, with a number of control planes. */
  public static ScenarioSpec cluster(String manifests, int managers) {
    return TestSwarms.read(
            """
            scenario: 1
            name: test
            cluster: {orchestrator: kubernetes, managers: %s, workers: {count: 3, cpu: 2, zones: [a, b, c]}}
            steps: [{at: 5s, kubectl: apply -f all.yaml}]
            """
                .formatted(managers))
        .but()
        .files(new ScenarioFiles(new TreeMap<>(Map.of("all.yaml", manifests)), Optional.empty()))
        .build();
  }

  public static KubeRehearsal open(ScenarioSpec cluster) {
    return KubeRehearsal.open(cluster, () -> false);
  }

  /**
   * Returns a webhook behind the service "hook" that is older than all pods, and sees the creation
   * of a resource.
   */
  public static Tree webhook(String resource) {
    String manifest =
        """
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: gate, uid: gate, creationTimestamp: "2000-01-01T00:00:00Z"}
        webhooks:
          - name: gate.example.com
            admissionReviewVersions: [v1]
            sideEffects: None
            clientConfig: {service: {namespace: default, name: hook}}
            rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE], resources: [%s]}]
        """
            .formatted(resource);
    return TreeDecoder.normal(
        ApiKind.VALIDATING_WEBHOOKS.type(), (Tree) ManifestYaml.read(manifest));
  }

  /** Imports a cluster without its private values, after an edit of the objects that were read. */
  public static ClusterFile imported(
      String manifests, Consumer<SortedMap<ApiKind, List<Tree>>> edit) {
    ClusterCapture capture = withValues(manifests, edit).capture();
    return ClusterFile.parse(
        ClusterFile.of(
                PrivateValues.hide(capture, new HiddenValues("0123456789abcdef0123456789abcdef")))
            .text());
  }

  private static Saved save(String manifests) {
    KubeRehearsal live = open(cluster(manifests));
    ObjectCache stored = live.state().objects();
    var objects = new TreeMap<ApiKind, List<Tree>>();
    ImportedKinds.ALL.forEach(kind ->
        objects.put(
            kind,
            stored.all(kind).stream()
                .map(one ->
                    kind.typed(one)
                        .without("metadata.resourceVersion")
                        .without("metadata.managedFields"))
                .toList()));
    return new Saved(objects, live.nowNanos());
  }

  /** Like {@link #imported}, with the private values. */
  public static ClusterFile withValues(
      String manifests, Consumer<SortedMap<ApiKind, List<Tree>>> edit) {
    Saved saved = SAVED.computeIfAbsent(manifests, TestClusters::save);
    var objects = new TreeMap<>(saved.objects());
    edit.accept(objects);
    var unread = new TreeMap<ApiKind, String>();
    ImportedKinds.ALL.stream()
        .filter(kind -> !objects.containsKey(kind))
        .forEach(kind -> unread.put(kind, "it is forbidden"));
    return ClusterFile.of(
        new ClusterCapture(
            VirtualClock.EPOCH.plusSeconds(Prose.seconds(saved.nanos())),
            "v1.34.3",
            HiddenValues.NONE,
            objects,
            unread,
            List.of(),
            List.of()));
  }
}
