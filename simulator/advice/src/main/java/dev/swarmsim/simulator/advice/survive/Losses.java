package dev.swarmsim.simulator.advice.survive;

import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Lists the failures to examine. Nodes that are already down are part of none. */
public final class Losses {
  private static final long MAX_LOSSES = 200_000;

  /** The limit of failures times objects, since each failure visits every node and task. */
  private static final long MAX_VISITS = 500_000_000;

  private Losses() {}

  /**
   * Returns all combinations of nodes, and of the values of each label.
   *
   * @param sizes how many nodes or values fail together
   * @throws RehearsalException if no node has a label, or there are too many combinations or none
   */
  public static <N> List<Loss<N>> all(
      NodeInventory<N> state, Collection<Integer> sizes, Collection<String> labels) {

    long limit = Math.min(MAX_LOSSES, MAX_VISITS / Math.max(1, state.size()));
    var kinds = new ArrayList<List<Loss<N>>>();
    kinds.add(state.nodes().stream().filter(state::isUp).map(node -> single(state, node)).toList());
    labels.stream().distinct().forEach(label -> kinds.add(groups(state, label)));
    var losses = new ArrayList<Loss<N>>();
    for (List<Loss<N>> units : kinds) {
      for (int size : new TreeSet<>(sizes)) {
        if (losses.size() + combinations(units.size(), size) > limit) {
          throw new RehearsalException(
              "losing %s of %s gives more than %s, the limit for a %s of this size; lower --lose, or name one with --only"
                  .formatted(
                      size,
                      Prose.count(units.size(), units.getFirst().unit()),
                      Prose.count(limit, "failure"),
                      state.words().cluster()));
        }
        combine(units, 0, size, new ArrayList<>(), losses);
      }
    }
    if (losses.isEmpty()) {
      throw new RehearsalException(
          "the "
              + state.words().cluster()
              + " has only "
              + Prose.count(kinds.getFirst().size(), "live node")
              + "; lower --lose");
    }
    return losses;
  }

  /**
   * Returns the failure of each node, and of each value of each label.
   *
   * @throws RehearsalException if no node has a label
   */
  public static <N> List<Loss<N>> singles(NodeInventory<N> state, Collection<String> labels) {
    return Stream.concat(
            state.nodes().stream().filter(state::isUp).map(node -> single(state, node)),
            labels.stream().distinct().flatMap(label -> groups(state, label).stream()))
        .toList();
  }

  /**
   * Returns one failure.
   *
   * @param parts node names, or {@code LABEL=VALUE}
   * @throws RehearsalException if a part matches no live node
   */
  public static <N> Loss<N> named(NodeInventory<N> state, List<String> parts) {
    return join(parts.stream().distinct().map(part -> part(state, part)).toList());
  }

  private static <N> Loss<N> part(NodeInventory<N> state, String part) {
    int equals = part.indexOf('=');
    if (equals < 0) {
      N node = state.node(part);
      if (!state.isUp(node)) {
        throw new RehearsalException("node " + part + " is already down");
      }
      return single(state, node);
    }
    List<Loss<N>> groups = groups(state, part.substring(0, equals));
    return groups.stream()
        .filter(group -> group.name().equals(part))
        .findFirst()
        .orElseThrow(() ->
            new RehearsalException(
                "no live node has "
                    + part
                    + "; there are "
                    + Prose.list(groups.stream().map(Loss::name).toList())));
  }

  /** Returns the labels that live nodes have. */
  public static <N> SortedSet<String> labels(NodeInventory<N> state) {
    var labels = new TreeSet<String>();
    state.nodes().stream()
        .filter(state::isUp)
        .forEach(node -> labels.addAll(state.labels(node).keySet()));
    return labels;
  }

  private static <N> Loss<N> single(NodeInventory<N> state, N node) {
    return new Loss<>(Loss.NODE, List.of(state.name(node)), List.of(node));
  }

  private static <N> List<Loss<N>> groups(NodeInventory<N> state, String label) {
    var byValue = new TreeMap<String, List<N>>(NaturalOrder.INSTANCE);
    for (N node : state.nodes()) {
      state
          .label(node, label)
          .filter(value -> !value.isEmpty() && state.isUp(node))
          .ifPresent(value -> byValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(node));
    }
    if (byValue.isEmpty()) {
      SortedSet<String> known = labels(state);
      throw new RehearsalException(
          "no live node has the label \""
              + label
              + "\"; "
              + (known.isEmpty()
                  ? "the nodes have no labels"
                  : "the labels are " + Prose.list(known)));
    }
    return byValue.entrySet().stream()
        .map(group -> new Loss<>(label, List.of(label + "=" + group.getKey()), group.getValue()))
        .toList();
  }

  private static double combinations(int units, int size) {
    double count = size > units ? 0 : 1;
    for (int i = 0; i < Math.min(size, units - size); i++) {
      count = count * (units - i) / (i + 1);
    }
    return count;
  }

  private static <N> void combine(
      List<Loss<N>> units, int from, int missing, List<Loss<N>> chosen, List<Loss<N>> losses) {
    if (missing == 0) {
      losses.add(join(chosen));
      return;
    }
    for (int i = from; i <= units.size() - missing; i++) {
      chosen.add(units.get(i));
      combine(units, i + 1, missing - 1, chosen, losses);
      chosen.removeLast();
    }
  }

  private static <N> Loss<N> join(List<Loss<N>> units) {
    return new Loss<>(
        units.getFirst().unit(),
        units.stream().map(Loss::name).toList(),
        units.stream().flatMap(unit -> unit.nodes().stream()).distinct().toList());
  }
}
