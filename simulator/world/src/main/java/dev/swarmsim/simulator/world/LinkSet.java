package dev.swarmsim.simulator.world;

import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Mutable set of directed links, with one bit for each. A partition of 10,000 machines has 50
 * million links, of which few are ever used.
 */
final class LinkSet {
  private final List<String> names;

  /** The targets of each source, both as positions in {@link #names}. No row is empty. */
  private final TreeMap<Integer, BitSet> rows = new TreeMap<>();

  /**
   * Creates an empty set.
   *
   * @param names all machines, sorted; sets that are combined must have the same
   */
  LinkSet(List<String> names) {
    this.names = names;
  }

  /** Adds the links from each machine of one group to each other machine of the second. */
  LinkSet addBetween(Collection<String> from, Collection<String> to) {
    var targets = new BitSet();
    positions(to).forEach(targets::set);
    for (int source : positions(from).toArray()) {
      BitSet row = rows.computeIfAbsent(source, unused -> new BitSet());
      row.or(targets);
      row.clear(source);
      dropIfEmpty(source);
    }
    return this;
  }

  LinkSet add(DirectedLink link) {
    return addBetween(List.of(link.from()), List.of(link.to()));
  }

  LinkSet addAll(LinkSet other) {
    other.rows.forEach(
        (source, row) -> rows.computeIfAbsent(source, unused -> new BitSet()).or(row));
    return this;
  }

  LinkSet removeAll(LinkSet other) {
    for (Integer source : sharedSources(other)) {
      rows.get(source).andNot(other.rows.get(source));
      dropIfEmpty(source);
    }
    return this;
  }

  /** Returns a new set of the links that are in both. */
  LinkSet intersection(LinkSet other) {
    var both = new LinkSet(names);
    for (Integer source : sharedSources(other)) {
      var row = (BitSet) rows.get(source).clone();
      row.and(other.rows.get(source));
      both.rows.put(source, row);
      both.dropIfEmpty(source);
    }
    return both;
  }

  /** Returns a new set of the links whose target is among those given for their source. */
  LinkSet restrictedTo(Function<String, Set<String>> targetsOf) {
    var kept = new LinkSet(names);
    rows.forEach(
        (source, row) -> {
          Set<String> targets = targetsOf.apply(names.get(source));
          var keptRow = new BitSet();
          if (row.cardinality() < targets.size()) {
            row.stream().filter(at -> targets.contains(names.get(at))).forEach(keptRow::set);
          } else {
            positions(targets).forEach(keptRow::set);
            keptRow.and(row);
          }
          kept.rows.put(source, keptRow);
          kept.dropIfEmpty(source);
        });
    return kept;
  }

  boolean contains(DirectedLink link) {
    BitSet row = rows.get(position(link.from()));
    int target = position(link.to());
    return row != null && target >= 0 && row.get(target);
  }

  boolean isEmpty() {
    return rows.isEmpty();
  }

  int size() {
    return rows.values().stream().mapToInt(BitSet::cardinality).sum();
  }

  /** Returns the links in their natural order. */
  List<DirectedLink> toList() {
    return rows.keySet().stream().flatMap(this::linksFrom).toList();
  }

  private Stream<DirectedLink> linksFrom(int source) {
    return rows.get(source).stream()
        .mapToObj(target -> new DirectedLink(names.get(source), names.get(target)));
  }

  private List<Integer> sharedSources(LinkSet other) {
    return rows.size() <= other.rows.size()
        ? rows.keySet().stream().filter(other.rows::containsKey).toList()
        : other.sharedSources(this);
  }

  private void dropIfEmpty(int source) {
    if (rows.get(source).isEmpty()) {
      rows.remove(source);
    }
  }

  private IntStream positions(Collection<String> hosts) {
    return hosts.stream().mapToInt(this::position).filter(at -> at >= 0);
  }

  /** Returns a negative number for a host that is not a machine. */
  private int position(String name) {
    return Collections.binarySearch(names, name);
  }
}
