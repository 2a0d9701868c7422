package dev.swarmsim.simulator.advice.rehearsal;

import dev.swarmsim.simulator.advice.Block;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/** Builds the pictures of a rehearsal. */
public final class Pictures {
  private Pictures() {}

  /** Returns a chart of the services whose running tasks changed, those with a gap first. */
  public static Block.Chart chart(List<? extends ServiceImpact> impacts) {
    return chart(impacts, impact -> impact.levels().getLast().fromNanos());
  }

  /** Returns that chart up to the last change of each service, which is the duration of a plan. */
  public static Block.Chart chartUntilDone(List<? extends ServiceImpact> impacts) {
    return chart(impacts, ServiceImpact::durationNanos);
  }

  private static Block.Chart chart(
      List<? extends ServiceImpact> impacts, ToLongFunction<ServiceImpact> doneNanos) {
    return new Block.Chart(
        impacts.stream()
            .filter(impact -> impact.levels().size() > 1)
            .sorted(Comparator.comparing(impact -> !impact.hasGap()))
            .map(impact ->
                new Block.Series(impact.name(), impact.levels(), doneNanos.applyAsLong(impact)))
            .toList());
  }
}
