package dev.swarmsim.simulator.machine.check;

import java.util.ArrayList;
import java.util.List;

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

  /** The managers seen so far; the position of each is its index in the table. */
  private final List<String> managers = new ArrayList<>();

  /** When each direction was last open; on the diagonal, when each manager was last up. */
  private long[][] lastNanos = {};

  private GroupLinks world;
  private long firstChangeNanos = NEVER;

  /** Returns whether any connectivity change has been recorded. */
  boolean known() {
    return world != null;
  }

  /** Records a connectivity change. */
  void changed(GroupLinks now) {
    if (world == null) {
      firstChangeNanos = now.nowNanos();
    }
    world = now;
    List<String> live = now.liveMembers();
    for (String name : live) {
      if (!managers.contains(name)) {
        managers.add(name);
      }
    }
    long[][] before = lastNanos;
    lastNanos = new long[managers.size()][];
    for (int from = 0; from < managers.size(); from++) {
      lastNanos[from] = new long[managers.size()];
      String name = managers.get(from);
      for (int to = 0; to < managers.size(); to++) {
        boolean holds = from == to ? live.contains(name) : now.reaches(name, managers.get(to));
        // Only changes are reported, so a manager seen for the first time was healthy until now.
        long last = Math.max(from, to) < before.length ? before[from][to] : STILL;
        lastNanos[from][to] = holds ? STILL : Math.min(last, now.nowNanos());
      }
    }
  }

  /**
   * Returns whether {@code other} was up, and each direction between it and {@code node} was open,
   * at some point since the given time.
   */
  boolean since(long timeNanos, String node, String other) {
    int from = managers.indexOf(node);
    int to = managers.indexOf(other);
    if (from < 0 || to < 0) {
      // Not seen at any change: it joined after the last one, or the first one took it down.
      boolean now = world.liveMembers().contains(other) && world.connected(node, other);
      return now || firstChangeNanos >= timeNanos;
    }
    return lastNanos[to][to] >= timeNanos
        && lastNanos[from][to] >= timeNanos
        && lastNanos[to][from] >= timeNanos;
  }
}
