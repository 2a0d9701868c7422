package dev.swarmsim.simulator.world;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.Objects;

/**
 * Unmodifiable list of a {@link LinkSet}, in natural order. It creates a link only when it is read,
 * and {@link #contains} does not scan.
 */
final class LinkList extends AbstractList<DirectedLink> {
  private final LinkSet links;
  private final int size;

  /** Takes over the set, which must not change afterwards. */
  LinkList(LinkSet links) {
    this.links = links;
    this.size = links.size();
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public boolean contains(Object object) {
    return object instanceof DirectedLink link && links.contains(link);
  }

  @Override
  public Iterator<DirectedLink> iterator() {
    return links.iterator();
  }

  @Override
  public DirectedLink get(int index) {
    return links.get(Objects.checkIndex(index, size));
  }

  /** Compares two sets by their bits, without creating links. */
  @Override
  public boolean equals(Object other) {
    if (other instanceof LinkList list && links.hasSameMachines(list.links)) {
      return links.hasSameLinks(list.links);
    }
    return super.equals(other);
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }
}
