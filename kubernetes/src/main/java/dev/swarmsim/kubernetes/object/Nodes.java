package dev.swarmsim.kubernetes.object;

import java.util.List;
import java.util.Optional;

/** Facts about a node, and whether a pod's spec allows it. */
public final class Nodes {
  /** How long a node may be silent before it counts as not ready. */
  public static final long GRACE_NANOS = 50 * Times.SECOND;

  /** A disrupted zone of at most this many nodes evicts nothing. */
  public static final int LARGE_ZONE = 50;

  /** The time between the taints of two lost nodes of one zone. */
  public static final long TAINT_INTERVAL_NANOS = 10 * Times.SECOND;

  public static final String HOSTNAME = "kubernetes.io/hostname";
  public static final String ZONE = "topology.kubernetes.io/zone";
  public static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";
  public static final String NOT_READY = "node.kubernetes.io/not-ready";
  public static final String UNREACHABLE = "node.kubernetes.io/unreachable";
  public static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";
  public static final String UNSCHEDULABLE = "node.kubernetes.io/unschedulable";
  public static final String REQUIRED_AFFINITY =
      "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution";

  private Nodes() {}

  public static List<Tree> taints(Tree node) {
    return node.trees("spec.taints");
  }

  public static Tree taint(String key, String effect) {
    return Tree.of("key", key, "effect", effect);
  }

  /** Returns whether an operator has confirmed with a taint that the node's machine is off. */
  public static boolean isOutOfService(Tree node) {
    return taints(node).stream().anyMatch(taint -> taint.text("key").equals(OUT_OF_SERVICE));
  }

  /** Returns the address; empty until the kubelet has reported one. */
  public static String address(Tree node) {
    return node.trees("status.addresses").stream()
        .filter(one -> one.text("type").equals("InternalIP"))
        .map(one -> one.text("address"))
        .findFirst()
        .orElse("");
  }

  /**
   * Returns where the labels of a node or a volume place it. The deprecated label comes first.
   *
   * @param level {@code zone} or {@code region}
   */
  public static String topology(Tree object, String level) {
    return object.labels().get("failure-domain.beta.kubernetes.io/" + level) instanceof String old
        ? old
        : object.labels().value("topology.kubernetes.io/" + level);
  }

  /** Returns a node's region and zone as one text; empty if it has neither. */
  public static String zone(Tree node) {
    return (topology(node, "region") + " " + topology(node, "zone")).stripTrailing();
  }

  /** Returns whether a node counts when the health of its zone is judged. */
  public static boolean countsForZone(Tree node) {
    return node.labels().get("node.kubernetes.io/exclude-disruption") == null;
  }

  /** Returns the first toleration of a pod's spec that covers a taint. */
  public static Optional<Tree> toleration(Tree spec, Tree taint) {
    for (Tree toleration : spec.trees("tolerations")) {
      if (covers(toleration, taint, "effect")
          && covers(toleration, taint, "key")
          && (toleration.text("operator").equals("Exists")
              || toleration.text("value").equals(taint.text("value")))) {
        return Optional.of(toleration);
      }
    }
    return Optional.empty();
  }

  private static boolean covers(Tree toleration, Tree taint, String field) {
    return !toleration.has(field) || toleration.text(field).equals(taint.text(field));
  }

  /** Returns whether a pod's spec tolerates all taints that keep new pods away. */
  public static boolean tolerates(Tree spec, List<Tree> taints) {
    for (Tree taint : taints) {
      if (!taint.text("effect").equals("PreferNoSchedule") && toleration(spec, taint).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether a node meets the node selector and the required affinity of a pod's spec. */
  public static boolean isSelected(Tree spec, Tree node) {
    Tree selector = spec.tree("nodeSelector");
    return selector.keys().stream()
            .allMatch(key -> selector.get(key).equals(node.labels().get(key)))
        && (!spec.has(REQUIRED_AFFINITY) || meetsAny(spec.tree(REQUIRED_AFFINITY), node));
  }

  /** Returns whether a node meets one of the terms of a node selector. */
  public static boolean meetsAny(Tree selector, Tree node) {
    return selector.trees("nodeSelectorTerms").stream().anyMatch(term -> meets(term, node));
  }

  /** Returns whether a node meets one term. An empty term selects nothing. */
  public static boolean meets(Tree term, Tree node) {
    return !term.isEmpty()
        && term.trees("matchExpressions").stream()
            .allMatch(one -> Selector.Requirement.of(one).matches(node.labels()))
        && term.trees("matchFields").stream()
            .allMatch(
                one -> Selector.Requirement.of(one).matches(Tree.of("metadata.name", node.name())));
  }

  /**
   * Returns the only node that a spec's affinity allows by name, as for a daemon set's pod; else
   * empty.
   */
  public static String pinned(Tree spec) {
    List<Tree> terms = spec.tree(REQUIRED_AFFINITY).trees("nodeSelectorTerms");
    return terms.size() != 1
        ? ""
        : terms.getFirst().trees("matchFields").stream()
            .filter(one -> one.text("operator").equals("In") && one.texts("values").size() == 1)
            .map(one -> one.texts("values").getFirst())
            .findFirst()
            .orElse("");
  }

  /**
   * Returns whether so many nodes of a zone are lost, but not all, that evictions slow down or
   * stop.
   */
  public static boolean isDisrupted(long lost, int nodes) {
    return lost > 2 && lost < nodes && lost * 100 >= 55L * nodes;
  }

  /** Returns how long a pod stays on a node with these taints; {@code Long.MAX_VALUE} for ever. */
  public static long toleratedNanos(Tree pod, List<Tree> taints) {
    return taints.stream()
        .mapToLong(taint ->
            toleration(pod.tree("spec"), taint)
                .map(one ->
                    one.has("tolerationSeconds")
                        ? Times.seconds(Math.max(0, one.number("tolerationSeconds")))
                        : Long.MAX_VALUE)
                .orElse(0L))
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
