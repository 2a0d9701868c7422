package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.GenericResource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One kind of generic resource on one node: a count or a set of named units. Both are tracked as
 * sums, so reservations and releases cancel out in any order.
 */
final class GenericResourcePool {
  /** Unnamed units offered, minus unnamed reservations. */
  private long unnamed;

  /** The names offered, in the node's order, with how many tasks hold each. */
  private final Map<String, Integer> holders = new LinkedHashMap<>();

  /** Names that tasks hold and the node does not offer any more. */
  private final Map<String, Integer> withdrawn = new LinkedHashMap<>();

  /** Returns the number of free units; negative if more are reserved than offered. */
  long left() {
    return unnamed + holders.values().stream().filter(count -> count == 0).count();
  }

  /**
   * Returns whether the count is available or, for a named unit, whether it is offered and free.
   */
  boolean has(GenericResource unit) {
    return unit.getName().isEmpty()
        ? unit.getCount() <= unnamed
        : holders.getOrDefault(unit.getName(), 1) == 0;
  }

  void offer(GenericResource unit, int sign) {
    if (unit.getName().isEmpty()) {
      unnamed += sign * unit.getCount();
    } else if (sign > 0) {
      Integer held = withdrawn.remove(unit.getName());
      holders.put(unit.getName(), held == null ? 0 : held);
    } else {
      Integer held = holders.remove(unit.getName());
      if (held != null && held != 0) {
        withdrawn.put(unit.getName(), held);
      }
    }
  }

  void charge(GenericResource unit, int sign) {
    if (unit.getName().isEmpty()) {
      unnamed -= sign * unit.getCount();
    } else if (holders.containsKey(unit.getName())) {
      holders.merge(unit.getName(), sign, Integer::sum);
    } else {
      countWithdrawn(unit.getName(), sign);
    }
  }

  /** Adds units for a request to {@code chosen}: free names, or a count if none are named. */
  void choose(GenericResource request, List<GenericResource> chosen) {
    if (holders.isEmpty()) {
      chosen.add(request.toBuilder().clearName().build());
      return;
    }
    long missing = request.getCount();
    for (Map.Entry<String, Integer> unit : holders.entrySet()) {
      if (missing > 0 && unit.getValue() == 0) {
        chosen.add(
            GenericResource.newBuilder()
                .setKind(request.getKind())
                .setName(unit.getKey())
                .setCount(1)
                .build());
        missing--;
      }
    }
  }

  private void countWithdrawn(String name, int change) {
    int held = withdrawn.getOrDefault(name, 0) + change;
    if (held == 0) {
      withdrawn.remove(name);
    } else {
      withdrawn.put(name, held);
    }
  }
}
