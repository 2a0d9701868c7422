package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.harm.Harm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The everyday events of one cluster, and what its orchestrator knows about their harms. */
public interface EverydayEvents {
  /** Returns the events; within a kind, the most telling first. */
  List<Event> all();

  /** Computes the harms of a loss, or of the cluster as it is, without a run. */
  List<Harm> compute(Event event);

  /**
   * Returns what an event takes away with a node: its role and its replicas. The elements are equal
   * for parts that can stand for each other.
   */
  Set<Object> load(String node);

  /** Returns the number of nodes and replicas, with which the cost of a run grows. */
  long size();

  /** Returns the subject of a harm, as findings name it. */
  String subject(Harm harm);

  /** Returns whether a lasting harm is no finding, since a sound cluster has it too. */
  boolean accepts(Event event, Harm harm);

  /** Returns the command that shows the subject of a harm on the real cluster. */
  Weakness.Visible show(Harm harm);

  /** Orders nodes so that each has the most workloads that the earlier ones lack. */
  static <N> List<N> byNovelty(List<N> nodes, Function<N, Stream<?>> workloadsOn) {
    var left = new ArrayList<Map.Entry<N, Set<Object>>>();
    nodes.forEach(
        node -> left.add(Map.entry(node, new HashSet<>(workloadsOn.apply(node).toList()))));
    var ordered = new ArrayList<N>();
    while (!left.isEmpty()) {
      left.sort(Comparator.comparingInt(one -> -one.getValue().size()));
      Map.Entry<N, Set<Object>> next = left.removeFirst();
      ordered.add(next.getKey());
      left.forEach(one -> one.getValue().removeAll(next.getValue()));
    }
    return ordered;
  }
}
