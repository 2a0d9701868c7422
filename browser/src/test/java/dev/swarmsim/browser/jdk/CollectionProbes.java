package dev.swarmsim.browser.jdk;

import static dev.swarmsim.browser.jdk.ProbeProgram.after;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Probes of streams and collections, with random sequences of operations. */
final class CollectionProbes {
  private static final Comparator<Integer> WITH_TIES = Comparator.comparingInt(x -> x / 4);

  private CollectionProbes() {}

  static void run(ProbeProgram p) {
    List<Integer> values =
        Stream.generate(() -> p.below(12)).limit(p.below(p.oneOf(4, 20))).toList();
    int n = p.below(12);
    List<Integer> copy = List.copyOf(values);
    p.show(
        "identity of lists",
        values,
        () -> same(copy, values),
        () -> same(copy, List.copyOf(copy)),
        () -> same(copy, List.of()),
        () -> same(values, values.stream().toList()));
    streams(p, values, n);
    lists(p, values, n);
    queues(p, values);
    maps(p, values, n);
    sortedViews(p, values, n);
  }

  private static void streams(ProbeProgram p, List<Integer> values, int n) {
    String steps = p.text(4, "f|d|s|l|L|k|t|w|c|n|i");
    Supplier<Stream<Integer>> s = () -> pipeline(values.stream(), steps, n);
    Supplier<LongStream> longs = () -> s.get().flatMapToLong(x -> LongStream.rangeClosed(n, x));
    var rest = new ArrayList<Integer>();
    p.show(
        "streams",
        List.of(values, steps, n),
        () -> s.get().toList(),
        () -> s.get().count(),
        () -> s.get().findFirst(),
        () -> List.of(s.get().max(WITH_TIES), s.get().min(WITH_TIES)),
        () -> s.get().allMatch(x -> x < n),
        () -> after(() -> s.get().iterator().forEachRemaining(rest::add), rest),
        () -> s.get().map(x -> x < n ? null : x).toList(),
        () -> s.get().map(x -> x < n ? "" : "x").collect(Collectors.joining(",")),
        () ->
            s.get().collect(Collectors.groupingBy(x -> x % 3, TreeMap::new, Collectors.counting())),
        () -> s.get().collect(Collectors.partitioningBy(x -> x < n)).get(true),
        () -> s.get().collect(Collectors.toMap(x -> x, x -> x)).size(),
        () -> longs.get().skip(2).limit(n).sorted().boxed().toList(),
        () -> List.of(longs.get().min(), longs.get().max(), longs.get().sum()),
        () -> longs.get().average().orElse(0),
        () -> longs.get().map(x -> -x).summaryStatistics().getMax(),
        () -> LongStream.concat(longs.get(), LongStream.range(5, n)).count(),
        () -> longs.get().flatMap(x -> LongStream.range(5, x)).findFirst(),
        () -> IntStream.range(5, n).toArray().length,
        () -> IntStream.rangeClosed(5, n).count(),
        () -> List.of(s.get().mapToInt(x -> -x).max(), s.get().mapToInt(x -> x).findFirst()),
        () -> Stream.iterate(0, x -> values.get(x) * 0 + x + 1).limit(n).toList());
  }

  private static Stream<Integer> pipeline(Stream<Integer> s, String steps, int n) {
    for (int i = 0; i < steps.length(); i++) {
      s =
          switch (steps.charAt(i)) {
            case 'f' -> s.flatMap(x -> Stream.of(x, x / 2));
            case 'd' -> s.distinct();
            case 's' -> s.sorted(WITH_TIES.reversed());
            case 'l' -> s.limit(n);
            case 'L' -> s.limit(Long.MAX_VALUE);
            case 'k' -> s.skip(n / 2);
            case 't' -> s.takeWhile(x -> x != n);
            case 'w' -> s.dropWhile(x -> x < n);
            case 'c' -> Stream.concat(Stream.of(n), s);
            case 'n' -> s.flatMap(x -> Stream.ofNullable(x < n ? x : null));
            default -> s.mapToInt(x -> x).filter(x -> x != n).boxed();
          };
    }
    return s;
  }

  private static void lists(ProbeProgram p, List<Integer> values, int n) {
    var all = new ArrayList<>(values);
    int kind = p.below(3);
    List<Integer> list =
        List.of(all, all.reversed(), all.subList(all.size() / 3, all.size() * 3 / 4)).get(kind);
    List<Integer> copy = List.copyOf(list);
    p.show(
        "lists",
        List.of(values, kind, n),
        list::getFirst,
        list::getLast,
        list::hashCode,
        () -> List.of(list.indexOf(n), list.lastIndexOf(n), list.equals(copy), copy.equals(list)),
        () -> list.get(n),
        () -> copy.get(n),
        copy::getLast,
        copy::reversed,
        () -> Collections.indexOfSubList(copy, List.of(n)),
        () -> list.toArray(Integer[]::new),
        () -> new TreeSet<>(Set.copyOf(list)),
        () -> Set.copyOf(list).size(),
        () -> Set.copyOf(list).contains(n),
        () -> Set.copyOf(list).hashCode(),
        () -> Set.of(1, 2, n).size(),
        () -> after(() -> Collections.rotate(list, n - 5), all),
        () -> after(() -> list.sort(WITH_TIES), all),
        () -> after(() -> list.replaceAll(x -> x + 1), all),
        () -> list.removeIf(x -> x == n),
        () -> list.isEmpty() ? null : list.removeLast(),
        () -> after(() -> list.addFirst(n), all),
        () -> list.addAll(1, copy),
        () -> list.retainAll(values),
        list::toString,
        () -> after(list::clear, all),
        copy::toString,
        () -> Arrays.binarySearch(values.stream().mapToLong(x -> x).sorted().toArray(), n));
    var bits = new BitSet();
    values.forEach(x -> bits.set(x * 8, x * 8 + n * 4));
    var other = new BitSet();
    other.set(n * 9);
    p.show(
        "bits",
        bits,
        bits::cardinality,
        () -> bits.nextClearBit(n * 8),
        () -> bits.nextSetBit(n * 8),
        () -> after(() -> ((BitSet) bits.clone()).clear(), bits.stream().sum()),
        () -> after(() -> other.or(bits), other),
        () -> after(() -> bits.clear(n, n * 8), bits),
        () -> after(() -> other.andNot(bits), other),
        () -> after(() -> bits.and(other), bits),
        bits::isEmpty);
  }

  private static void queues(ProbeProgram p, List<Integer> values) {
    var deque = new ArrayDeque<>(values);
    var heap = new PriorityQueue<>(WITH_TIES);
    heap.addAll(values);
    for (Integer x : values) {
      p.show(
          "deques",
          x,
          p.<Callable<?>>oneOf(
              () -> deque.add(x),
              () -> deque.offerFirst(x),
              deque::poll,
              deque::removeLast,
              () -> deque.remove(x),
              () -> deque.removeIf(y -> y % 5 == x)),
          deque::size,
          deque::toString,
          () -> deque.reversed().stream().toList());
      p.show(
          "heaps", x, p.<Callable<?>>oneOf(() -> heap.add(x), heap::poll, heap::poll), heap::peek);
    }
  }

  private static void maps(ProbeProgram p, List<Integer> values, int n) {
    int kind = p.below(3);
    SequencedMap<Integer, Integer> map =
        kind == 0 ? new TreeMap<>() : new LinkedHashMap<>(4, 0.75f, kind == 2);
    values.forEach(x -> map.merge(x, 1, (a, b) -> a > 1 ? null : a + b));
    var set = new LinkedHashSet<>(values);
    p.show(
        "maps",
        List.of(map, kind, n),
        map::hashCode,
        () -> Map.copyOf(map).get(n),
        () -> Map.copyOf(map).containsKey(n),
        () -> Map.copyOf(map).equals(new HashMap<>(map)),
        () -> Map.of(-1, 1, 2, 2, n, 3).get(-1),
        () -> map.getOrDefault(n, 0),
        () -> map.computeIfPresent(n, (_, _) -> null),
        () -> map.putIfAbsent(3, n),
        () -> map.replace(4, n),
        map::lastEntry,
        map::pollFirstEntry,
        map::reversed,
        () -> map.values().removeIf(x -> x == 2),
        () -> map.keySet().remove(5),
        () -> map.remove(6, 1),
        () -> after(() -> map.replaceAll(Integer::sum), map),
        () -> kind == 2 ? map : after(() -> map.keySet().forEach(k -> map.put(k, n)), map),
        () -> after(map::clear, map),
        map::firstEntry,
        set::removeFirst,
        () -> set.add(n),
        set::reversed);
  }

  @SuppressWarnings("JdkObsolete") // The simulator uses these types.
  private static void sortedViews(ProbeProgram p, List<Integer> values, int n) {
    var all = new TreeMap<Integer, Integer>();
    values.forEach(x -> all.put(x, x));
    NavigableMap<Integer, Integer> range =
        p.oneOf(all, all.headMap(7, true), all.tailMap(4, false), all.subMap(3, true, 8, false));
    NavigableMap<Integer, Integer> view = p.oneOf(range, range.descendingMap());
    NavigableMap<Integer, Integer> map = p.oneOf(view, Collections.unmodifiableNavigableMap(view));
    var set = new TreeSet<>(view.navigableKeySet());
    SortedSet<Integer> readOnly = Collections.unmodifiableSortedSet(set);
    p.show(
        "sorted views",
        List.of(all, map, n),
        map::size,
        map::firstEntry,
        map::lastEntry,
        () -> Arrays.asList(map.lowerKey(n), map.floorKey(n), map.ceilingKey(n), map.higherKey(n)),
        () -> map.headMap(n),
        () -> map.tailMap(n, false).values(),
        () -> new TreeMap<>(map),
        () -> map.put(n, 0),
        () -> Collections.unmodifiableSortedMap(all).subMap(2, n),
        () -> after(view::clear, all),
        map::toString,
        () -> set.higher(n),
        () -> set.add(n),
        () -> set.remove(4),
        set::pollFirst,
        set::removeFirst,
        readOnly::last,
        () -> readOnly.headSet(n),
        () -> readOnly.add(n),
        () -> List.of(Collections.emptySortedMap(), Collections.emptySortedSet()),
        () -> Collections.emptyNavigableMap().floorEntry(n));
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean same(Object one, Object other) {
    return one == other;
  }
}
