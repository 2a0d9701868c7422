package dev.swarmsim.simulator.runner.generate;

import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.SwarmPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/** Draws steps from the templates of their kinds, for campaigns and for the testkit's timelines. */
public final class StepDraws {
  /** Drawn times and lengths are multiples of this. */
  public static final long GRAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private StepDraws() {}

  /**
   * Enables each kind with probability 1/2, because a run with all kinds rarely gets as deep as a
   * run with a few (Groce et al., "Swarm Testing", 2012).
   */
  public static List<SwarmPlan.Kind> enabled(List<SwarmPlan.Kind> kinds, RandomGenerator random) {
    List<SwarmPlan.Kind> enabled = kinds.stream().filter(_ -> random.nextBoolean()).toList();
    return enabled.isEmpty() ? kinds : enabled;
  }

  /**
   * Reads a filled template as a step that may fail.
   *
   * @throws IllegalArgumentException if a drawn value is invalid
   */
  public static Step read(ClusterLayout cluster, String text, String id, long atNanos) {
    try {
      Step step = StepCache.read(cluster, text);
      return new Step(Optional.of(id), atNanos, step.action(), step.forNanos(), 0, true);
    } catch (ScenarioException invalid) {
      throw new IllegalArgumentException(
          "drawn from \"random\": " + text + ": " + invalid.problems().getFirst().message(),
          invalid);
    }
  }

  /**
   * Returns a step and, if its kind repeats, the rest of its series.
   *
   * @param toNanos the time before which all of them start
   * @param next draws a step with an id and a time
   */
  public static List<Step> series(
      SwarmPlan.Kind kind,
      Step first,
      long toNanos,
      RandomGenerator random,
      BiFunction<String, Long, Step> next) {
    if (kind.again().isEmpty()) {
      return List.of(first);
    }
    SwarmPlan.Again again = kind.again().get();
    var drawn = new ArrayList<>(List.of(first));
    long times = again.times().drawWhole(random);
    long at = first.atNanos();
    for (long i = 2; i <= times; i++) {
      at += Math.max(GRAIN_NANOS, grain(again.every().drawWhole(random)));
      if (at >= toNanos) {
        break;
      }
      drawn.add(next.apply(first.id().orElseThrow() + "-" + i, at));
    }
    return List.copyOf(drawn);
  }

  /** Rounds down to a multiple of {@link #GRAIN_NANOS}. */
  public static long grain(long nanos) {
    return nanos / GRAIN_NANOS * GRAIN_NANOS;
  }
}
