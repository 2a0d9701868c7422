package dev.swarmsim.simulator.world;

/** From one machine to another, one way. */
public record DirectedLink(String from, String to) implements Comparable<DirectedLink> {
  @Override
  public int compareTo(DirectedLink other) {
    int byFrom = from.compareTo(other.from);
    return byFrom != 0 ? byFrom : to.compareTo(other.to);
  }
}
