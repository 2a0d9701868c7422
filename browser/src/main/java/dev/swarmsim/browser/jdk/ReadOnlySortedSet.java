package dev.swarmsim.browser.jdk;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.SortedSet;

/** An unmodifiable view of a sorted set. */
@SuppressWarnings("JdkObsolete") // Collections.unmodifiableSortedSet returns this type.
final class ReadOnlySortedSet<E> extends AbstractSet<E> implements SortedSet<E> {
  private final SortedSet<E> set;

  ReadOnlySortedSet(SortedSet<E> set) {
    this.set = set;
  }

  @Override
  public Iterator<E> iterator() {
    return Collections.unmodifiableSet(set).iterator();
  }

  @Override
  public int size() {
    return set.size();
  }

  @Override
  public boolean contains(Object element) {
    return set.contains(element);
  }

  @Override
  public Comparator<? super E> comparator() {
    return set.comparator();
  }

  @Override
  public E first() {
    return set.first();
  }

  @Override
  public E last() {
    return set.last();
  }

  @Override
  public SortedSet<E> subSet(E from, E to) {
    return tailSet(from).headSet(to);
  }

  @Override
  public SortedSet<E> headSet(E to) {
    return new ReadOnlySortedSet<>(set.headSet(to));
  }

  @Override
  public SortedSet<E> tailSet(E from) {
    return new ReadOnlySortedSet<>(set.tailSet(from));
  }
}
