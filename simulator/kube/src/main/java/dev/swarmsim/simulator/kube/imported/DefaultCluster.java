package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Names;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.StorageRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** The cluster on which manifests are examined if the user names none. */
public final class DefaultCluster {
  /** The beginning of its only note, which describes it. */
  private static final String DESCRIPTION = "Examined on the default cluster: ";

  private static final String SHARED = "swarmsim-shared";

  private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");

  private DefaultCluster() {}

  /** Returns whether a capture is that of the default cluster. */
  public static boolean is(ClusterCapture capture) {
    return capture.notes().stream().anyMatch(note -> note.startsWith(DESCRIPTION));
  }

  /** Returns the cluster, with the nodes and the storage classes that some manifests ask for. */
  public static ClusterFile of(ManifestSet manifests) {
    var objects = new TreeMap<ApiKind, List<Tree>>();
    ImportedKinds.ALL.forEach(kind -> objects.put(kind, List.of()));
    var nodes = new RequestedNodes(manifests);
    objects.put(
        ApiKind.NODE, nodes.all().stream().map(node -> stored(ApiKind.NODE, node)).toList());
    var classes = new TreeMap<String, Tree>();
    manifests.storageClassNames().forEach(name -> classes.put(name, zonal(name)));
    classes.put("standard", zonal("standard").withAnnotation(StorageRules.DEFAULT_CLASS, "true"));
    classes.put(SHARED, zonal(SHARED).put("volumeBindingMode", "Immediate"));
    manifests.all(ApiKind.STORAGE_CLASS).forEach(own -> classes.put(own.name(), own));
    objects.put(
        ApiKind.STORAGE_CLASS,
        classes.values().stream().map(type -> stored(ApiKind.STORAGE_CLASS, type)).toList());
    return ClusterFile.of(
        new ClusterCapture(
            CREATED,
            "v1.34.0",
            HiddenValues.NONE,
            objects,
            new TreeMap<>(),
            List.of(),
            List.of(DESCRIPTION + "Kubernetes 1.34 on " + nodes.description())));
  }

  /**
   * Returns an object as this cluster gets it. A claim for many nodes is bound immediately, as on a
   * file server; if it waited for a pod, all its pods would follow the first to one node.
   */
  public static Tree adapted(Tree object) {
    return object.text("kind").equals(ApiKind.CLAIM.kind())
            && object.texts("spec.accessModes").contains("ReadWriteMany")
            && !object.has("spec.volumeName")
        ? object.with("spec.storageClassName", SHARED)
        : object;
  }

  private static Tree zonal(String name) {
    return ApiKind.STORAGE_CLASS
        .named("", name)
        .put("provisioner", "disk.swarmsim.dev")
        .put("volumeBindingMode", "WaitForFirstConsumer");
  }

  private static Tree stored(ApiKind kind, Tree object) {
    return ClusterCollector.normal(
        kind,
        object
            .with(
                "metadata.uid",
                Names.uid(new RandomStreams(0).stream("default-uid", kind.plural(), object.name())))
            .with("metadata.creationTimestamp", CREATED.toString()),
        new TreeSet<>());
  }
}
