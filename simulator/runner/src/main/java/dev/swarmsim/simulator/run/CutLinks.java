package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.run.WorldChange.CutLink;
import dev.swarmsim.simulator.world.DirectedLink;
import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;

/**
 * View of a world's unmodifiable list of cut links, which is too large to copy in a large world.
 */
final class CutLinks extends AbstractList<CutLink> {
  private final List<DirectedLink> links;

  CutLinks(List<DirectedLink> links) {
    this.links = links;
  }

  @Override
  public int size() {
    return links.size();
  }

  @Override
  public boolean contains(Object object) {
    return object instanceof CutLink(var from, var to)
        && links.contains(new DirectedLink(from, to));
  }

  @Override
  public Iterator<CutLink> iterator() {
    return links.stream().map(CutLinks::of).iterator();
  }

  @Override
  public CutLink get(int index) {
    return of(links.get(index));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof CutLinks view ? links.equals(view.links) : super.equals(other);
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }

  private static CutLink of(DirectedLink link) {
    return new CutLink(link.from(), link.to());
  }
}
