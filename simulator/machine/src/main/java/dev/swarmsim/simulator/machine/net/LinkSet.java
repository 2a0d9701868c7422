package dev.swarmsim.simulator.machine.net;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Mutable set of directed links, with one bit for each. A partition of 10,000 machines has 50
 * million links, of which few are ever used.
 */
public final class LinkSet {
  private final List<String> names;

  /** The targets of each source, both as positions in {@link #names}. No row is empty. */
  private final TreeMap<Integer, BitSet> rows = new TreeMap<>();

  /**
   * Creates an empty set.
   *
   * @param names all machines, sorted; sets that are combined must have the same
   */
  public LinkSet(List<String> names) {
    this.names = names;
  }

  /** Adds the links from each machine of one group to each other machine of the second. */
  public LinkSet addBetween(Collection<String> from, Collection<String> to) {
    BitSet targets = positions(to);
    BitSet sources = positions(from);
    for (int source = sources.nextSetBit(0); source >= 0; source = sources.nextSetBit(source + 1)) {
      BitSet row = rows.computeIfAbsent(source, _ -> new BitSet());
      row.or(targets);
      row.clear(source);
      dropIfEmpty(source);
    }
    return this;
  }

  public LinkSet add(LinkId link) {
    return addBetween(List.of(link.from()), List.of(link.to()));
  }

  public LinkSet addAll(LinkSet other) {
    other.rows.forEach((source, row) -> rows.computeIfAbsent(source, _ -> new BitSet()).or(row));
    return this;
  }

  public LinkSet removeAll(LinkSet other) {
    for (Integer source : sharedSources(other)) {
      rows.get(source).andNot(other.rows.get(source));
      dropIfEmpty(source);
    }
    return this;
  }

  /** Returns a new set of the links that are in both. */
  public LinkSet intersection(LinkSet other) {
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
  public LinkSet restrictedTo(Function<String, Set<String>> targetsOf) {
    var kept = new LinkSet(names);
    rows.forEach((source, row) -> {
      Set<String> targets = targetsOf.apply(names.get(source));
      var keptRow = new BitSet();
      if (row.cardinality() < targets.size()) {
        for (int at = row.nextSetBit(0); at >= 0; at = row.nextSetBit(at + 1)) {
          keptRow.set(at, targets.contains(names.get(at)));
        }
      } else {
        keptRow.or(positions(targets));
        keptRow.and(row);
      }
      kept.rows.put(source, keptRow);
      kept.dropIfEmpty(source);
    });
    return kept;
  }

  public boolean contains(LinkId link) {
    BitSet row = rows.get(position(link.from()));
    int target = position(link.to());
    return row != null && target >= 0 && row.get(target);
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  public boolean hasSameMachines(LinkSet other) {
    return names.equals(other.names);
  }

  /** Compares with a set that {@linkplain #hasSameMachines has the same machines}. */
  public boolean hasSameLinks(LinkSet other) {
    return rows.equals(other.rows);
  }

  public int size() {
    int size = 0;
    for (BitSet row : rows.values()) {
      size += row.cardinality();
    }
    return size;
  }

  /** Returns the links in their natural order. */
  public List<LinkId> toList() {
    var links = new ArrayList<LinkId>();
    rows.forEach((source, _) -> links.addAll(linksFrom(source)));
    return links;
  }

  /** Iterates in natural order, and holds the links of one source at a time. */
  public Stream<LinkId> stream() {
    return rows.keySet().stream().flatMap(source -> linksFrom(source).stream());
  }

  /** Returns the link at an index of the natural order, in time linear in the machines. */
  public LinkId get(int index) {
    int left = index;
    for (Map.Entry<Integer, BitSet> row : rows.entrySet()) {
      int links = row.getValue().cardinality();
      if (left < links) {
        return linksFrom(row.getKey()).get(left);
      }
      left -= links;
    }
    throw new IndexOutOfBoundsException(index);
  }

  private List<LinkId> linksFrom(int source) {
    BitSet row = rows.get(source);
    var links = new ArrayList<LinkId>();
    for (int at = row.nextSetBit(0); at >= 0; at = row.nextSetBit(at + 1)) {
      links.add(new LinkId(names.get(source), names.get(at)));
    }
    return links;
  }

  private List<Integer> sharedSources(LinkSet other) {
    if (rows.size() > other.rows.size()) {
      return other.sharedSources(this);
    }
    var shared = new ArrayList<>(rows.keySet());
    shared.retainAll(other.rows.keySet());
    return shared;
  }

  private void dropIfEmpty(int source) {
    if (rows.get(source).isEmpty()) {
      rows.remove(source);
    }
  }

  private BitSet positions(Collection<String> hosts) {
    var positions = new BitSet();
    for (String host : hosts) {
      int at = position(host);
      if (at >= 0) {
        positions.set(at);
      }
    }
    return positions;
  }

  /** Returns a negative number for a host that is not a machine. */
  private int position(String name) {
    return Collections.binarySearch(names, name);
  }

  /** Returns an empty set for the same machines. */
  public LinkSet none() {
    return new LinkSet(names);
  }
}
