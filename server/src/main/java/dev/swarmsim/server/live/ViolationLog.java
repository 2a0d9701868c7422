package dev.swarmsim.server.live;

import dev.swarmsim.simulator.machine.check.CheckFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Check violations of a live world: counts all and keeps the first 100. Thread-safe. */
public final class ViolationLog {
  private static final int MAX_KEPT = 100;

  private final List<CheckFailure> first = new ArrayList<>();
  private final SortedMap<String, CheckFailure> firstOfEach = new TreeMap<>();
  private final SortedMap<String, Long> counts = new TreeMap<>();

  synchronized void add(CheckFailure violation) {
    firstOfEach.putIfAbsent(violation.check(), violation);
    counts.merge(violation.check(), 1L, Long::sum);
    if (first.size() < MAX_KEPT) {
      first.add(violation);
    }
  }

  /** Returns the first 100 violations, in order. */
  public synchronized List<CheckFailure> first() {
    return List.copyOf(first);
  }

  /** Returns the first violation of each violated check. */
  public synchronized SortedMap<String, CheckFailure> firstOfEach() {
    return new TreeMap<>(firstOfEach);
  }

  /** Returns the number of violations of each violated check. */
  public synchronized SortedMap<String, Long> counts() {
    return new TreeMap<>(counts);
  }
}
