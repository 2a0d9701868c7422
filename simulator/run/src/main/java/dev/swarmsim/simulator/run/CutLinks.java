package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.machine.net.LinkId;
import dev.swarmsim.simulator.machine.net.LinkSet;
import java.util.AbstractList;
import java.util.Iterator;
import java.util.Objects;

/** Unmodifiable view of a cluster's cut links, which are too many to copy in a large one. */
public final class CutLinks extends AbstractList<WorldChange.CutLink> {
  private final LinkSet links;
  private final int size;

  /** Takes over the set, which must not change afterwards. */
  public CutLinks(LinkSet links) {
    this.links = links;
    this.size = links.size();
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public boolean contains(Object object) {
    return object instanceof WorldChange.CutLink(var from, var to)
        && links.contains(new LinkId(from, to));
  }

  @Override
  public Iterator<WorldChange.CutLink> iterator() {
    return links.stream().map(CutLinks::of).iterator();
  }

  @Override
  public WorldChange.CutLink get(int index) {
    return of(links.get(Objects.checkIndex(index, size)));
  }

  /** Compares two sets by their bits, without creating links. */
  @Override
  public boolean equals(Object other) {
    if (other instanceof CutLinks view && links.hasSameMachines(view.links)) {
      return links.hasSameLinks(view.links);
    }
    return super.equals(other);
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }

  private static WorldChange.CutLink of(LinkId link) {
    return new WorldChange.CutLink(link.from(), link.to());
  }
}
