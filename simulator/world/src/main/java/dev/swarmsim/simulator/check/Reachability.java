package dev.swarmsim.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records when each manager was last up and each link last open. Directions are tracked separately:
 * on flapping links, a request and its reply can both arrive although the two directions are never
 * open together.
 */
final class Reachability {
  /** Time value for a condition that still holds. */
  private static final long STILL = Long.MAX_VALUE;

  /** Time value for a condition that never held. */
  private static final long NEVER = -1;

  private record Direction(String from, String to) implements Comparable<Direction> {
    @Override
    public int compareTo(Direction other) {
      int byFrom = from.compareTo(other.from);
      return byFrom != 0 ? byFrom : to.compareTo(other.to);
    }
  }

  private final List<String> managers = new ArrayList<>();
  private final Map<String, Long> lastUp = new TreeMap<>();
  private final Map<Direction, Long> lastOpen = new TreeMap<>();
  private Connectivity world;
  private long firstChangeNanos = NEVER;

  /** Returns whether any connectivity change has been recorded. */
  boolean known() {
    return world != null;
  }

  /** Records a connectivity change. */
  void changed(Connectivity now) {
    if (world == null) {
      firstChangeNanos = now.nowNanos();
    }
    world = now;
    List<String> live = now.liveManagers();
    live.stream().filter(name -> !managers.contains(name)).forEach(managers::add);
    for (String name : managers) {
      // Only changes are reported, so a manager seen for the first time was healthy until now.
      lastUp.put(name, last(lastUp.getOrDefault(name, STILL), last(live.contains(name))));
      for (String other : managers) {
        if (!name.equals(other)) {
          var way = new Direction(name, other);
          long before = lastOpen.getOrDefault(way, STILL);
          lastOpen.put(way, last(before, last(now.reaches(name, other))));
        }
      }
    }
  }

  private static long last(boolean holds) {
    return holds ? STILL : NEVER;
  }

  /** Returns the last time a condition held, given its previous and current values. */
  private long last(long before, long now) {
    if (now == STILL) {
      return STILL;
    }
    return before == STILL ? world.nowNanos() : before;
  }

  /**
   * Returns whether {@code other} was up, and each direction between it and {@code node} was open,
   * at some point since the given time.
   */
  boolean since(long timeNanos, String node, String other) {
    Long up = lastUp.get(other);
    Long there = lastOpen.get(new Direction(node, other));
    Long back = lastOpen.get(new Direction(other, node));
    if (up == null || there == null || back == null) {
      // Not seen at any change: it joined after the last one, or the first one took it down.
      boolean now = world.liveManagers().contains(other) && world.connected(node, other);
      return now || firstChangeNanos >= timeNanos;
    }
    return up >= timeNanos && there >= timeNanos && back >= timeNanos;
  }
}
