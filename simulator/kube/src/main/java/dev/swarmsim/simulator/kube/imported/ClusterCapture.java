package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * What was read of a cluster.
 *
 * @param version of the API server, or else of a kubelet
 * @param objects of each kind that was read, in normal form and sorted by key
 * @param unread why each other kind of {@link ImportedKinds} is unknown
 * @param partial the kinds of which only some objects were saved, each with the namespaces that are
 *     complete
 * @param down the nodes that the user has marked as powered off
 * @param notes what was left out while reading
 */
public record ClusterCapture(
    Instant captured,
    String version,
    HiddenValues hidden,
    SortedMap<ApiKind, List<Tree>> objects,
    SortedMap<ApiKind, String> unread,
    SortedMap<ApiKind, SortedSet<String>> partial,
    List<String> down,
    List<String> notes,
    CustomResources custom) {

  /** Creates a capture in which each kind is complete or unknown, without custom resources. */
  public ClusterCapture(
      Instant captured,
      String version,
      HiddenValues hidden,
      SortedMap<ApiKind, List<Tree>> objects,
      SortedMap<ApiKind, String> unread,
      List<String> down,
      List<String> notes) {
    this(
        captured,
        version,
        hidden,
        objects,
        unread,
        new TreeMap<>(),
        down,
        notes,
        CustomResources.UNKNOWN);
  }

  /** Returns the objects of a kind; see {@link #knows} for whether there may be more. */
  public List<Tree> all(ApiKind kind) {
    return objects.getOrDefault(kind, List.of());
  }

  /**
   * Returns whether {@link #all} is complete: the kind was read, or the cluster is older than it.
   */
  public boolean knows(ApiKind kind) {
    return objects.containsKey(kind)
        ? !partial.containsKey(kind)
        : ImportedKinds.isNewerThan(kind, version);
  }

  /** Returns whether the objects of a kind are known that are in a namespace, or that it uses. */
  public boolean knows(ApiKind kind, String namespace) {
    return partial.containsKey(kind) ? partial.get(kind).contains(namespace) : knows(kind);
  }

  long capturedNanos() {
    return captured.getEpochSecond() * Times.SECOND;
  }

  /** Returns this capture without its hash key. */
  public ClusterCapture withoutKey() {
    return new ClusterCapture(
        captured,
        version,
        HiddenValues.NONE,
        objects,
        unread,
        partial,
        down,
        notes,
        custom.withoutKey());
  }

  /** Returns this capture with nodes that are powered off. */
  public ClusterCapture withDown(List<String> nodes) {
    return new ClusterCapture(
        captured, version, hidden, objects, unread, partial, nodes, notes, custom);
  }
}
