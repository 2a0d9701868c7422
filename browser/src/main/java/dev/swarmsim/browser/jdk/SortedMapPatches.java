package dev.swarmsim.browser.jdk;

import dev.swarmsim.browser.compile.Addition;
import dev.swarmsim.browser.compile.Patch;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sorted maps, their views, and the sets on top of them. */
final class SortedMapPatches {
  private SortedMapPatches() {}

  /** Methods of Java 1.2 and 8. */
  @Addition("java.util.Collections")
  static class SortedViews {
    public static NavigableMap<?, ?> emptyNavigableMap() {
      return new ReadOnlySortedMap<>(new TreeMap<>());
    }

    public static SortedMap<?, ?> emptySortedMap() {
      return emptyNavigableMap();
    }

    public static SortedSet<?> emptySortedSet() {
      return new ReadOnlySortedSet<>(new TreeSet<>());
    }

    public static NavigableMap<?, ?> unmodifiableNavigableMap(NavigableMap<?, ?> map) {
      return new ReadOnlySortedMap<>(map);
    }

    public static SortedMap<?, ?> unmodifiableSortedMap(SortedMap<?, ?> map) {
      return new ReadOnlySortedMap<>(map);
    }

    public static SortedSet<?> unmodifiableSortedSet(SortedSet<?> set) {
      return new ReadOnlySortedSet<>(set);
    }
  }

  /** In TeaVM, replacing a value breaks running iterators, and the natural order has no reverse. */
  @Patch("java.util.TreeMap")
  static class ValueReplacement {
    int modCount;
    Comparator<?> comparator, revertedComparator;

    native int size();

    native Object originalPut(Object key, Object value);

    public Object put(Object key, Object value) {
      int size = size();
      Object old = originalPut(key, value);
      if (size() == size) {
        modCount--;
      }
      return old;
    }

    void ensureRevertedComparator() {
      revertedComparator = comparator.reversed();
    }
  }

  /** After a removal, TeaVM's iterator passes a view's end, so {@code clear} deletes later keys. */
  @Patch("java.util.TreeMap$EntryIterator")
  static class BoundedRemoval {
    native void originalRemove();

    native void checkFinished();

    public void remove() {
      originalRemove();
      checkFinished();
    }
  }

  /**
   * TeaVM's views return null for every neighbor of a key, and fail at the ends of an empty view.
   */
  @Patch("java.util.TreeMap$MapView")
  abstract static class ViewNavigation<K, V> implements NavigableMap<K, V> {
    TreeMap<K, V> owner;
    boolean reverse;

    native boolean keyInRange(K key);

    native Entry<K, V> originalFirstEntry();

    native Entry<K, V> originalLastEntry();

    @Override
    public Entry<K, V> firstEntry() {
      return isEmpty() ? null : originalFirstEntry();
    }

    @Override
    public Entry<K, V> lastEntry() {
      return isEmpty() ? null : originalLastEntry();
    }

    @Override
    public Entry<K, V> lowerEntry(K key) {
      return neighbor(key, reverse, false);
    }

    @Override
    public Entry<K, V> floorEntry(K key) {
      return neighbor(key, reverse, true);
    }

    @Override
    public Entry<K, V> ceilingEntry(K key) {
      return neighbor(key, !reverse, true);
    }

    @Override
    public Entry<K, V> higherEntry(K key) {
      return neighbor(key, !reverse, false);
    }

    @Override
    public K lowerKey(K key) {
      return keyOf(lowerEntry(key));
    }

    @Override
    public K floorKey(K key) {
      return keyOf(floorEntry(key));
    }

    @Override
    public K ceilingKey(K key) {
      return keyOf(ceilingEntry(key));
    }

    @Override
    public K higherKey(K key) {
      return keyOf(higherEntry(key));
    }

    private K keyOf(Entry<K, V> entry) {
      return entry == null ? null : entry.getKey();
    }

    private Entry<K, V> neighbor(K key, boolean above, boolean inclusive) {
      var side = above ? owner.tailMap(key, inclusive) : owner.headMap(key, inclusive).reversed();
      Entry<K, V> nearest = side.firstEntry();
      if (nearest == null || keyInRange(nearest.getKey())) {
        return nearest;
      }
      Entry<K, V> end = above == reverse ? lastEntry() : firstEntry();
      return end != null && side.containsKey(end.getKey()) ? end : null;
    }
  }
}
