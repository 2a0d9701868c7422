package dev.swarmsim.raft.history;

import java.util.List;

/** Result of a linearizability check. */
public sealed interface Verdict {
  /**
   * The history is linearizable.
   *
   * @param steps how many steps the search took
   */
  record Linearizable(long steps) implements Verdict {}

  /**
   * The history is not linearizable; all orders were tried.
   *
   * @param key the first key with a violation
   * @param report text diagram of the operations around the violation
   * @param order the longest partial linearization, which ends before {@code culprit}
   * @param culprit the first operation that cannot be linearized
   * @param states possible states of the object at that point, as text
   */
  record Broken(
      String key,
      String report,
      List<Operation<?, ?>> order,
      Operation<?, ?> culprit,
      String states)
      implements Verdict {
    public Broken {
      order = List.copyOf(order);
    }

    @Override
    public String toString() {
      return report;
    }
  }

  /**
   * The search exhausted its budget. No fully searched key has a violation.
   *
   * @param key the first undecided key
   * @param steps number of steps taken
   */
  record GaveUp(String key, long steps) implements Verdict {
    @Override
    public String toString() {
      return "key %s: gave up after %d steps; raise the budget or use fewer concurrent calls per key"
          .formatted(key, steps);
    }
  }

  /** Returns whether the history is known to be linearizable. */
  default boolean holds() {
    return this instanceof Linearizable;
  }
}
