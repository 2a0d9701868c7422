package dev.swarmsim.browser.jdk;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;

/** An unmodifiable view of a sorted or navigable map. */
final class ReadOnlySortedMap<K, V> extends AbstractMap<K, V> implements NavigableMap<K, V> {
  private final SortedMap<K, V> map;

  ReadOnlySortedMap(SortedMap<K, V> map) {
    this.map = map;
  }

  @Override
  public Set<Entry<K, V>> entrySet() {
    return Collections.unmodifiableMap(map).entrySet();
  }

  @Override
  public int size() {
    return map.size();
  }

  @Override
  public V get(Object key) {
    return map.get(key);
  }

  @Override
  public boolean containsKey(Object key) {
    return map.containsKey(key);
  }

  @Override
  public Comparator<? super K> comparator() {
    return map.comparator();
  }

  @Override
  public K firstKey() {
    return map.firstKey();
  }

  @Override
  public Entry<K, V> firstEntry() {
    return map.firstEntry();
  }

  @Override
  public K lastKey() {
    return map.lastKey();
  }

  @Override
  public Entry<K, V> lastEntry() {
    return map.lastEntry();
  }

  @Override
  public K lowerKey(K key) {
    return navigable().lowerKey(key);
  }

  @Override
  public Entry<K, V> lowerEntry(K key) {
    return navigable().lowerEntry(key);
  }

  @Override
  public K floorKey(K key) {
    return navigable().floorKey(key);
  }

  @Override
  public Entry<K, V> floorEntry(K key) {
    return navigable().floorEntry(key);
  }

  @Override
  public K ceilingKey(K key) {
    return navigable().ceilingKey(key);
  }

  @Override
  public Entry<K, V> ceilingEntry(K key) {
    return navigable().ceilingEntry(key);
  }

  @Override
  public K higherKey(K key) {
    return navigable().higherKey(key);
  }

  @Override
  public Entry<K, V> higherEntry(K key) {
    return navigable().higherEntry(key);
  }

  @Override
  public SortedMap<K, V> subMap(K from, K to) {
    return new ReadOnlySortedMap<>(map.subMap(from, to));
  }

  @Override
  public SortedMap<K, V> headMap(K to) {
    return new ReadOnlySortedMap<>(map.headMap(to));
  }

  @Override
  public SortedMap<K, V> tailMap(K from) {
    return new ReadOnlySortedMap<>(map.tailMap(from));
  }

  @Override
  public NavigableMap<K, V> subMap(K from, boolean withFrom, K to, boolean withTo) {
    return new ReadOnlySortedMap<>(navigable().subMap(from, withFrom, to, withTo));
  }

  @Override
  public NavigableMap<K, V> headMap(K to, boolean inclusive) {
    return new ReadOnlySortedMap<>(navigable().headMap(to, inclusive));
  }

  @Override
  public NavigableMap<K, V> tailMap(K from, boolean inclusive) {
    return new ReadOnlySortedMap<>(navigable().tailMap(from, inclusive));
  }

  @Override
  public NavigableMap<K, V> descendingMap() {
    return new ReadOnlySortedMap<>(navigable().descendingMap());
  }

  @Override
  public NavigableSet<K> descendingKeySet() {
    return descendingMap().navigableKeySet();
  }

  @Override
  public NavigableSet<K> navigableKeySet() {
    throw new UnsupportedOperationException("navigableKeySet is not supported in a browser");
  }

  @Override
  public Entry<K, V> pollFirstEntry() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Entry<K, V> pollLastEntry() {
    throw new UnsupportedOperationException();
  }

  private NavigableMap<K, V> navigable() {
    return (NavigableMap<K, V>) map;
  }
}
