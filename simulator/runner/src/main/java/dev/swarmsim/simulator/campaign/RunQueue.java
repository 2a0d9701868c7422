package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Thread-safe queue of a campaign's runs. Takes the next seed of each scenario in round-robin
 * order.
 */
final class RunQueue {
  private final Deque<Iterator<PendingRun>> left = new ArrayDeque<>();

  /** A scenario and the seed to run it with. */
  record PendingRun(ScenarioSpec scenario, long seed) {}

  /**
   * @param included selects the runs to include
   */
  RunQueue(Collection<SeededScenario> all, Predicate<PendingRun> included) {
    for (SeededScenario one : all) {
      left.add(
          LongStream.rangeClosed(one.seeds().first(), one.seeds().last())
              .mapToObj(seed -> new PendingRun(one.scenario(), seed))
              .filter(included)
              .iterator());
    }
  }

  /** Returns the next run; empty if none is left. */
  synchronized Optional<PendingRun> next() {
    while (!left.isEmpty()) {
      Iterator<PendingRun> first = left.removeFirst();
      if (first.hasNext()) {
        left.addLast(first);
        return Optional.of(first.next());
      }
    }
    return Optional.empty();
  }

  /** Returns whether no run is left. */
  synchronized boolean isEmpty() {
    return left.stream().noneMatch(Iterator::hasNext);
  }
}
