package dev.swarmsim.scheduler.allocator;

import java.util.TreeSet;

/** Allocates the VXLAN ids of overlay networks sequentially, starting at 4096. */
final class VxlanIds {
  /** First id that is allocated dynamically. */
  static final int FIRST = 4096;

  /** Highest VXLAN id: 24 bits. */
  static final int LAST = (1 << 24) - 1;

  private final TreeSet<Integer> taken = new TreeSet<>();
  private int cursor = FIRST;

  /** Allocates the next id; 0 if none is left. */
  int allocate() {
    for (long tried = 0; tried <= LAST - FIRST; tried++) {
      int candidate = cursor;
      cursor = cursor == LAST ? FIRST : cursor + 1;
      if (taken.add(candidate)) {
        return candidate;
      }
    }
    return 0;
  }

  /** Allocates a specific id; false if it is in use. */
  boolean allocate(int id) {
    return taken.add(id);
  }

  void release(int id) {
    taken.remove(id);
  }
}
