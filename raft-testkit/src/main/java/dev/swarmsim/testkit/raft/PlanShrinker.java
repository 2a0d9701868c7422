package dev.swarmsim.testkit.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reduces a failing plan: removes faults, operations and calls in ever smaller runs, and shortens
 * faults.
 */
final class PlanShrinker {
  private static final int MAX_RUNS = 400;
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

  private final Predicate<GroupPlan> fails;
  private GroupPlan plan;
  private int runs;

  private PlanShrinker(GroupPlan plan, Predicate<GroupPlan> fails) {
    this.plan = plan;
    this.fails = fails;
  }

  /** Tries smaller plans. The last one for which the predicate holds is the smallest. */
  static void shrink(GroupPlan plan, Predicate<GroupPlan> fails) {
    var shrinker = new PlanShrinker(plan, fails);
    GroupPlan before;
    do {
      before = shrinker.plan;
      shrinker.remove(GroupPlan::faults, faults -> shrinker.plan.withFaults(faults));
      shrinker.remove(
          GroupPlan::operations, operations -> shrinker.plan.withOperations(operations));
      shrinker.remove(GroupPlan::calls, calls -> shrinker.plan.withCalls(calls));
      shrinker.shortenFaults();
    } while (!shrinker.plan.equals(before));
  }

  private <T> void remove(Function<GroupPlan, List<T>> part, Function<List<T>, GroupPlan> with) {
    for (int length = part.apply(plan).size(); length > 0; length /= 2) {
      // From the end, because what follows the failure is never needed.
      for (int to = part.apply(plan).size(); to > 0; to -= length) {
        var rest = new ArrayList<>(part.apply(plan));
        rest.subList(Math.max(0, to - length), to).clear();
        attempt(with.apply(rest));
      }
    }
  }

  private void shortenFaults() {
    for (int i = 0; i < plan.faults().size(); i++) {
      GroupPlan.PlannedFault one = plan.faults().get(i);
      long halfNanos = one.lengthNanos() / MILLI / 2 * MILLI;
      if (halfNanos > 0) {
        var faults = new ArrayList<>(plan.faults());
        faults.set(i, new GroupPlan.PlannedFault(one.atNanos(), one.fault(), halfNanos));
        attempt(plan.withFaults(faults));
      }
    }
  }

  private void attempt(GroupPlan smaller) {
    if (runs++ < MAX_RUNS && fails.test(smaller)) {
      plan = smaller;
    }
  }
}
