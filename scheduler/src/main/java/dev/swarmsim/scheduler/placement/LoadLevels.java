package dev.swarmsim.scheduler.placement;

import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Nodes bucketed by load, with one bit set per load value. Moving a node flips two bits, and the
 * least loaded nodes are found without a full scan.
 */
final class LoadLevels {
  private final List<NodeUsage> nodes;
  private final ToLongFunction<NodeUsage> load;
  private final TreeMap<Long, BitSet> levels = new TreeMap<>();

  /**
   * Indexes the nodes that accept tasks.
   *
   * @param nodes ordered by id, each at its {@link NodeUsage#position()}
   * @param load the load function; lower is better
   */
  LoadLevels(List<NodeUsage> nodes, ToLongFunction<NodeUsage> load) {
    this.nodes = nodes;
    this.load = load;
    for (NodeUsage info : nodes) {
      if (info.takesTasks()) {
        level(load.applyAsLong(info)).set(info.position());
      }
    }
  }

  /** Returns a node's current load. Save it before a change, to pass to {@link #moved}. */
  long load(NodeUsage info) {
    return load.applyAsLong(info);
  }

  /** Moves a node to the bucket for its new load. */
  void moved(NodeUsage info, long before) {
    long now = load.applyAsLong(info);
    BitSet left = levels.get(before);
    if (now == before || left == null || !left.get(info.position())) {
      return;
    }
    left.clear(info.position());
    if (left.isEmpty()) {
      levels.remove(before);
    }
    level(now).set(info.position());
  }

  /**
   * Finds the least loaded node that satisfies the condition; ties go to the lowest id.
   *
   * @return its index in the list, or −1
   */
  int first(Predicate<NodeUsage> condition) {
    for (BitSet level : levels.values()) {
      for (int at = level.nextSetBit(0); at >= 0; at = level.nextSetBit(at + 1)) {
        if (condition.test(nodes.get(at))) {
          return at;
        }
      }
    }
    return -1;
  }

  private BitSet level(long value) {
    return levels.computeIfAbsent(value, _ -> new BitSet(nodes.size()));
  }
}
