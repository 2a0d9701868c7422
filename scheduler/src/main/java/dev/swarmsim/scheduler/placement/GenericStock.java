package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.GenericResource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One kind of generic resource on one node: a count or a set of named units. Both are tracked as
 * sums, so reservations and releases cancel out in any order.
 */
final class GenericStock {
  /** Unnamed units offered, minus unnamed reservations. */
  private long unnamed;

  /** The names offered, in the node's order, with how many tasks hold each. */
  private final Map<String, Integer> holders = new LinkedHashMap<>();

  /** Names that tasks hold and the node does not offer any more. */
  private final Map<String, Integer> strangers = new LinkedHashMap<>();

  /** Returns the number of free units; negative if more are reserved than offered. */
  long left() {
    return unnamed + holders.values().stream().filter(count -> count == 0).count();
  }

  /**
   * Returns whether the count is available or, for a named unit, whether it is offered and free.
   */
  boolean has(GenericResource piece) {
    return piece.getName().isEmpty()
        ? piece.getCount() <= unnamed
        : holders.getOrDefault(piece.getName(), 1) == 0;
  }

  void offer(GenericResource piece, int sign) {
    if (piece.getName().isEmpty()) {
      unnamed += sign * piece.getCount();
    } else if (sign > 0) {
      Integer held = strangers.remove(piece.getName());
      holders.put(piece.getName(), held == null ? 0 : held);
    } else {
      Integer held = holders.remove(piece.getName());
      if (held != null && held != 0) {
        strangers.put(piece.getName(), held);
      }
    }
  }

  void charge(GenericResource piece, int sign) {
    if (piece.getName().isEmpty()) {
      unnamed -= sign * piece.getCount();
    } else if (holders.containsKey(piece.getName())) {
      holders.merge(piece.getName(), sign, Integer::sum);
    } else {
      countStranger(piece.getName(), sign);
    }
  }

  /** Adds units for a request to {@code chosen}: free names, or a count if none are named. */
  void choose(GenericResource want, List<GenericResource> chosen) {
    if (holders.isEmpty()) {
      chosen.add(want.toBuilder().clearName().build());
      return;
    }
    long missing = want.getCount();
    for (Map.Entry<String, Integer> piece : holders.entrySet()) {
      if (missing > 0 && piece.getValue() == 0) {
        chosen.add(
            GenericResource.newBuilder()
                .setKind(want.getKind())
                .setName(piece.getKey())
                .setCount(1)
                .build());
        missing--;
      }
    }
  }

  private void countStranger(String name, int change) {
    int held = strangers.getOrDefault(name, 0) + change;
    if (held == 0) {
      strangers.remove(name);
    } else {
      strangers.put(name, held);
    }
  }
}
