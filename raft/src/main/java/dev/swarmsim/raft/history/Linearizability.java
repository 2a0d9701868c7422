package dev.swarmsim.raft.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks whether a history is linearizable: equivalent to a sequential run on a single copy. */
public final class Linearizability {
  /** Enough for long histories of a few dozen clients; takes seconds at worst. */
  public static final long DEFAULT_BUDGET = 20_000_000;

  private Linearizability() {}

  /** {@link #check(Model, List, long)} with {@link #DEFAULT_BUDGET}. */
  public static <S, C, A> Verdict check(Model<S, C, A> model, List<Operation<C, A>> history) {
    return check(model, history, DEFAULT_BUDGET);
  }

  /**
   * Checks a history, key by key.
   *
   * @param model sequential specification of the object behind each key
   * @param history operations in any order
   * @param budget maximum search steps per key, at least 1; a step tries one operation or compares
   *     two search states
   */
  public static <S, C, A> Verdict check(
      Model<S, C, A> model, List<Operation<C, A>> history, long budget) {
    if (budget < 1) {
      throw new IllegalArgumentException("budget must be at least 1, not " + budget);
    }
    SortedMap<String, List<Operation<C, A>>> byKey = new TreeMap<>();
    for (Operation<C, A> operation : history) {
      byKey.computeIfAbsent(operation.key(), _ -> new ArrayList<>()).add(operation);
    }
    long steps = 0;
    Optional<Verdict> undecided = Optional.empty();
    for (var entry : byKey.entrySet()) {
      var search = new LinearizationSearch<>(model, new Timeline<>(entry.getValue()), budget);
      switch (search.verdict(entry.getKey())) {
        case Verdict.Linearizable(long taken) -> steps += taken;
        case Verdict.GaveUp gaveUp -> undecided = Optional.of(undecided.orElse(gaveUp));
        case Verdict.Broken broken -> {
          return broken;
        }
      }
    }
    return undecided.orElse(new Verdict.Linearizable(steps));
  }
}
