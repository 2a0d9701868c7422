package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks the scheduler's filters which pods will have no node while some nodes stay lost. It works on
 * its own {@link PlacementModel}, and changes no object.
 */
public final class PodForecast {
  private final ObjectCache objects;
  private final Set<String> lost;
  private final PlacementModel model;
  private final ClusterLoad cluster;
  private final long lowestPriority;
  private int nextNode;

  /**
   * Why a pod has no node.
   *
   * @param lost the lost nodes that would suit it
   * @param rejected the other nodes that it selects, by the reason against them
   * @param certain false if it would fit without the other pods that need a node
   */
  public record Blocked(
      List<String> lost, SortedMap<String, List<String>> rejected, boolean certain) {}

  /** Pods that the filters treat alike. */
  private static final class Batch {
    final PodDemand sample;
    final Deque<Tree> unplaced = new ArrayDeque<>();
    List<String> suitableLost = List.of();
    boolean fitsAlone;

    Batch(Tree pod) {
      sample = PodDemand.of(successor(pod));
    }
  }

  private PodForecast(ObjectCache objects, Set<String> lost) {
    this.objects = objects;
    this.lost = lost;
    this.model = new PlacementModel(objects);
    this.cluster = model.load();
    this.lowestPriority =
        objects.all(ApiKind.POD).stream()
            .mapToLong(pod -> pod.number("spec.priority"))
            .min()
            .orElse(0);
  }

  /**
   * Returns the pods that stay without a node, by uid.
   *
   * @param lost the names of the lost nodes; all others count as ready
   * @param pods pending pods, and pods of lost nodes, which stand for their replacements
   */
  public static SortedMap<String, Blocked> of(
      ObjectCache objects, Set<String> lost, List<Tree> pods) {
    return pods.isEmpty() ? new TreeMap<>() : new PodForecast(objects, lost).forecast(pods);
  }

  private SortedMap<String, Blocked> forecast(List<Tree> pods) {
    Collection<Batch> batches = batches(pods);
    pods.forEach(this::evict);
    markUnreachable(Set.of());
    batches.forEach(batch -> batch.suitableLost = suitableLost(batch.sample));
    markUnreachable(lost);
    batches.forEach(batch -> batch.fitsAlone = nodeFor(batch.sample).isPresent());
    placeAll(batches);

    var blocked = new TreeMap<String, Blocked>();
    for (Batch batch : batches) {
      if (!batch.unplaced.isEmpty() && !fitsByPreemption(batch.sample)) {
        var why = new Blocked(batch.suitableLost, rejections(batch.sample), !batch.fitsAlone);
        batch.unplaced.forEach(pod -> blocked.put(pod.uid(), why));
      }
    }
    return blocked;
  }

  private static Collection<Batch> batches(List<Tree> pods) {
    var batches = new LinkedHashMap<String, Batch>();
    for (Tree pod : pods) {
      Tree owner = Owners.controller(pod);
      String key = owner.text("kind").equals("ReplicaSet") ? owner.text("uid") : pod.uid();
      batches.computeIfAbsent(key, _ -> new Batch(pod)).unplaced.add(pod);
    }
    return batches.values();
  }

  /** A replacement gets new claims for its ephemeral volumes. */
  private static Tree successor(Tree pod) {
    if (Pods.node(pod).isEmpty()) {
      return pod;
    }
    List<Tree> volumes =
        pod.trees("spec.volumes").stream().filter(one -> !one.has("ephemeral")).toList();
    return pod.with("metadata.uid", "after-" + pod.uid())
        .with("metadata.deletionTimestamp", null)
        .with("spec.volumes", volumes);
  }

  /**
   * An evicted pod stays Terminating on a lost node, where it still repels others and uses its
   * claims. A stateful set creates the replacement only when the pod is gone.
   */
  private void evict(Tree pod) {
    PodDemand demand = cluster.node(Pods.node(pod)).pods.get(pod.uid());
    Optional<NodeLoad> node = cluster.remove(pod.uid());
    if (node.isPresent() && !Owners.controller(pod).text("kind").equals("StatefulSet")) {
      cluster.add(evicted(demand), node.get());
    }
  }

  static PodDemand evicted(PodDemand demand) {
    return demand.withMetadata("deletionTimestamp", "1970-01-01T00:00:00Z");
  }

  /** Gives these nodes the taint of a lost node, and takes it from all others. */
  private void markUnreachable(Set<String> names) {
    for (Tree node : objects.all(ApiKind.NODE)) {
      var taints = new ArrayList<>(Nodes.taints(node));
      taints.removeIf(
          taint -> List.of(Nodes.UNREACHABLE, Nodes.NOT_READY).contains(taint.text("key")));
      if (names.contains(node.name())) {
        taints.add(Nodes.taint(Nodes.UNREACHABLE, "NoSchedule"));
      }
      cluster.describe(node.name(), node.with("spec.taints", List.copyOf(taints)));
    }
  }

  /** The evicted pods of a node end when it returns, so what they occupy does not count. */
  private List<String> suitableLost(PodDemand demand) {
    var filters = new NodeFilters(demand, cluster, objects);
    var names = new ArrayList<String>();
    for (String name : lost) {
      Refusal refusal = filters.refusal(cluster.node(name));
      if (refusal == null || refusal.resolvable()) {
        names.add(name);
      }
    }
    return filters.obstacle().isPresent() ? List.of() : names;
  }

  /** Repeats until nothing fits, since a placed pod may satisfy the affinity of another. */
  private void placeAll(Collection<Batch> batches) {
    boolean progress = true;
    while (progress) {
      progress = false;
      for (Batch batch : batches) {
        while (!batch.unplaced.isEmpty() && placeNext(batch)) {
          progress = true;
        }
      }
    }
  }

  private boolean placeNext(Batch batch) {
    Optional<NodeLoad> node = nodeFor(batch.sample);
    if (node.isPresent()) {
      String uid = "placed-" + batch.unplaced.remove().uid();
      cluster.add(batch.sample.withMetadata("uid", uid), node.get());
    }
    return node.isPresent();
  }

  /** Takes the nodes in turn, because scoring all of them for each pod is too slow. */
  private Optional<NodeLoad> nodeFor(PodDemand demand) {
    var filters = new NodeFilters(demand, cluster, objects);
    List<NodeLoad> nodes = filters.obstacle().isPresent() ? List.of() : filters.candidates();
    for (int i = 0; i < nodes.size(); i++) {
      nextNode = (nextNode + 1) % nodes.size();
      NodeLoad node = nodes.get(nextNode);
      if (!lost.contains(node.name) && filters.refusal(node) == null) {
        return Optional.of(node);
      }
    }
    return Optional.empty();
  }

  private boolean fitsByPreemption(PodDemand demand) {
    return demand.priority() > lowestPriority
        && model.refusalInPlaceOf(Tree.EMPTY, demand.pod()).isEmpty();
  }

  private SortedMap<String, List<String>> rejections(PodDemand demand) {
    var filters = new NodeFilters(demand, cluster, objects);
    Optional<String> obstacle = filters.obstacle();
    var nodes = new TreeMap<String, List<String>>();
    for (NodeLoad node : filters.candidates()) {
      if (!lost.contains(node.name) && Nodes.isSelected(demand.pod().tree("spec"), node.node)) {
        String reason =
            obstacle.orElseGet(() -> String.join(", ", filters.refusal(node).reasons()));
        nodes.computeIfAbsent(reason, _ -> new ArrayList<>()).add(node.name);
      }
    }
    return nodes;
  }
}
