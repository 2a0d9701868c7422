package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Computes where pods would fit, by the scheduler's filters and without a run. Of the nodes that
 * pass, it takes the least allocated. It preempts nothing, and leaves out the pods of a negative
 * priority, which hold room only until another pod needs it. Not thread-safe.
 */
public final class PlacementModel {
  private final ClusterLoad cluster = new ClusterLoad();
  private final ObjectCache objects;

  /**
   * A pod that has no node.
   *
   * @param reasons the scheduler's, the most frequent first
   * @param lacksRoom whether larger nodes would take it
   */
  public record Unplaced(Tree pod, List<String> reasons, boolean lacksRoom) {}

  /** Starts from the pods where they are. The objects must not change afterwards. */
  public PlacementModel(ObjectCache objects) {
    this.objects = objects;
    objects.all(ApiKind.NODE).forEach(node -> cluster.describe(node.name(), node));
    objects.all(ApiKind.VOLUME).forEach(volume -> cluster.volumes.put(volume.name(), volume));
    objects.all(ApiKind.POD).stream()
        .filter(pod -> !Pods.node(pod).isEmpty() && !Pods.isFinished(pod) && !isPlaceholder(pod))
        .forEach(pod -> cluster.add(PodDemand.of(pod), cluster.node(Pods.node(pod))));
  }

  ClusterLoad load() {
    return cluster;
  }

  /**
   * Returns whether the successor of a pod may be unable to take its place on a node, apart from
   * volumes.
   */
  public static boolean mayLoseItsPlace(Tree pod, Tree node) {
    Tree spec = pod.tree("spec");
    return !Nodes.tolerates(spec, Nodes.taints(node))
        || !Nodes.isSelected(spec, node)
        || Stream.of("podAffinity", "podAntiAffinity")
            .anyMatch(part ->
                spec.tree("affinity")
                    .tree(part)
                    .has("requiredDuringSchedulingIgnoredDuringExecution"))
        || spec.trees("topologySpreadConstraints").stream()
            .anyMatch(one -> one.text("whenUnsatisfiable").equals("DoNotSchedule"));
  }

  /** Returns whether a pod is meant to be preempted. */
  public static boolean isPlaceholder(Tree pod) {
    return pod.number("spec.priority") < 0;
  }

  /** Returns why one more pod like this one has no node; empty if it has one. */
  public Optional<Unplaced> refusal(Tree pod) {
    PodDemand demand = PodDemand.of(pod);
    return best(demand).isPresent() ? Optional.empty() : Optional.of(unplaced(demand));
  }

  /**
   * Returns why a pod has no node once its predecessor is gone, even if it preempts all that it
   * may; empty if it has one.
   *
   * @param old empty if it replaces no pod
   */
  public Optional<String> refusalInPlaceOf(Tree old, Tree pod) {
    PodDemand demand = PodDemand.of(pod);
    var removed = new ArrayList<Map.Entry<PodDemand, NodeLoad>>();
    Consumer<Tree> remove =
        one ->
            cluster
                .remove(one.uid())
                .ifPresent(node -> removed.add(Map.entry(PodDemand.of(one), node)));
    remove.accept(old);
    Optional<String> refusal = obstacle(demand);
    if (refusal.isPresent() && !pod.text("spec.preemptionPolicy").equals("Never")) {
      objects.all(ApiKind.POD).stream()
          .filter(one -> one.number("spec.priority") < demand.priority())
          .forEach(remove);
      refusal = refusal.filter(_ -> obstacle(demand).isPresent());
    }
    removed.forEach(one -> cluster.add(one.getKey(), one.getValue()));
    return refusal;
  }

  private Optional<String> obstacle(PodDemand demand) {
    var filters = new NodeFilters(demand, cluster, objects);
    return filters
        .obstacle()
        .or(() ->
            filters.candidates().stream().anyMatch(node -> filters.refusal(node) == null)
                ? Optional.empty()
                : Optional.of(
                    "no node is available: " + String.join(", ", unplaced(demand).reasons())));
  }

  /** Adds a pod if it has a node, and returns whether it has. */
  public boolean place(Tree pod) {
    PodDemand demand = PodDemand.of(pod);
    Optional<NodeLoad> node = best(demand);
    node.ifPresent(one -> cluster.add(demand, one));
    return node.isPresent();
  }

  /**
   * Adds a node with its own pods, and then a further pod. If that has no place, it adds nothing
   * and returns false.
   */
  public boolean placeWithNew(Tree pod, Tree node, List<Tree> own) {
    cluster.describe(node.name(), node);
    own.forEach(one -> cluster.add(PodDemand.of(one), cluster.node(node.name())));
    boolean placed = place(pod);
    if (!placed) {
      own.forEach(one -> cluster.remove(one.uid()));
      cluster.describe(node.name(), Tree.EMPTY);
    }
    return placed;
  }

  /**
   * Asks a question of the cluster without some nodes, and restores them afterwards.
   *
   * @param moves selects the pods of these nodes that are replaced
   * @param question receives the replacements that have no node, and may use this model
   */
  public <T> T without(
      List<Tree> lost, Predicate<Tree> moves, Function<List<Unplaced>, T> question) {
    var homes = new LinkedHashMap<String, NodeLoad>();
    var moved = new ArrayList<PodDemand>();
    for (Tree node : lost) {
      cluster.describe(
          node.name(), node.plus("spec.taints", Nodes.taint(Nodes.UNREACHABLE, "NoSchedule")));
      NodeLoad load = cluster.node(node.name());
      for (PodDemand demand : List.copyOf(load.pods.values())) {
        if (moves.test(demand.pod())) {
          cluster.remove(demand.uid());
          homes.put(demand.uid(), load);
          moved.add(demand);
        }
      }
    }
    moved.sort(Comparator.comparingLong(PodDemand::priority).reversed());
    var unplaced = new ArrayList<Unplaced>();
    for (PodDemand demand : moved) {
      best(demand)
          .ifPresentOrElse(node -> cluster.add(demand, node), () -> unplaced.add(unplaced(demand)));
    }
    T result = question.apply(unplaced);
    for (PodDemand demand : moved) {
      cluster.remove(demand.uid());
      cluster.add(demand, homes.get(demand.uid()));
    }
    lost.forEach(node -> cluster.describe(node.name(), node));
    return result;
  }

  private Optional<NodeLoad> best(PodDemand demand) {
    var filters = new NodeFilters(demand, cluster, objects);
    NodeLoad best = null;
    long highest = -1;
    for (NodeLoad node : filters.candidates()) {
      long score = NodeScores.leastAllocated(demand, node);
      if (score > highest && filters.refusal(node) == null) {
        best = node;
        highest = score;
      }
    }
    return Optional.ofNullable(best);
  }

  Unplaced unplaced(PodDemand demand) {
    var filters = new NodeFilters(demand, cluster, objects);
    var counts = new TreeMap<String, Integer>();
    for (NodeLoad node : filters.candidates()) {
      Refusal refusal = filters.refusal(node);
      // A node that the pod can never use says little about what is scarce.
      int weight = refusal != null && refusal.resolvable() ? cluster.nodes().size() : 1;
      (refusal == null ? List.<String>of() : refusal.reasons())
          .forEach(reason -> counts.merge(reason, weight, Integer::sum));
    }
    return new Unplaced(
        demand.pod(),
        counts.keySet().stream()
            .sorted(Comparator.comparingInt(reason -> -counts.get(reason)))
            .toList(),
        counts.containsKey(NodeObstacle.POD_LIMIT.text()) || best(weightless(demand)).isPresent());
  }

  private static PodDemand weightless(PodDemand like) {
    return new PodDemand(
        like.pod(), like.priority(), 0, 0, 0, 0, new TreeMap<>(), like.ports(), like.terms());
  }
}
