package dev.swarmsim.simulator.machine.net;

/** The direction from one host to another. */
public record LinkId(String from, String to) implements Comparable<LinkId> {
  @Override
  public int compareTo(LinkId other) {
    int byFrom = from.compareTo(other.from);
    return byFrom != 0 ? byFrom : to.compareTo(other.to);
  }
}
