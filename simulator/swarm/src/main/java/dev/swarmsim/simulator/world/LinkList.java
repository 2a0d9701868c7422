package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.net.LinkId;
import dev.swarmsim.simulator.net.LinkSet;
import java.util.AbstractList;
import java.util.Iterator;
import java.util.Objects;

/**
 * Unmodifiable list of a {@link LinkSet}, in natural order. It creates a link only when it is read,
 * and {@link #contains} does not scan.
 */
public final class LinkList extends AbstractList<DirectedLink> {
  private final LinkSet links;
  private final int size;

  /** Takes over the set, which must not change afterwards. */
  public LinkList(LinkSet links) {
    this.links = links;
    this.size = links.size();
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public boolean contains(Object object) {
    return object instanceof DirectedLink link
        && links.contains(new LinkId(link.from(), link.to()));
  }

  @Override
  public Iterator<DirectedLink> iterator() {
    return links.stream().map(LinkList::of).iterator();
  }

  @Override
  public DirectedLink get(int index) {
    return of(links.get(Objects.checkIndex(index, size)));
  }

  private static DirectedLink of(LinkId link) {
    return new DirectedLink(link.from(), link.to());
  }

  /** Returns this list if it shows that very set, otherwise a new one. */
  @SuppressWarnings("ReferenceEquality") // The injector returns the same set until it changes.
  public LinkList refreshed(LinkSet now) {
    return now == links ? this : new LinkList(now);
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
