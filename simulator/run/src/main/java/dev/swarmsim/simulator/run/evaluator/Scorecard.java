package dev.swarmsim.simulator.run.evaluator;

import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.Criterion;
import dev.swarmsim.simulator.scenario.Goal;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.scenario.expression.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tracks the criteria of a lesson's step, or the goals of an exercise, from now on. A condition
 * that cannot be known is not met.
 */
public final class Scorecard {
  /**
   * The present state of a goal.
   *
   * @param lostNanos when a goal with {@code always} first failed; it can then never be met
   * @param values its condition with the values of its facts, now or at {@code lostNanos}. For a
   *     goal without a condition, the reason why it is not met
   */
  public record Standing(Goal goal, boolean met, OptionalLong lostNanos, String values) {}

  /**
   * Goals without a condition read the whole cluster, so all changes within this time cost them one
   * reading.
   */
  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Facts facts;
  private final List<Watched> all = new ArrayList<>();
  private OptionalLong allMetSinceNanos = OptionalLong.empty();
  private long longestNanos;
  private long nextPollNanos;
  private boolean stopped;

  public Scorecard(SimCluster cluster, List<Criterion> criteria) {
    this(
        cluster,
        criteria,
        goal -> {
          throw new IllegalStateException("no condition: " + goal);
        });
  }

  /**
   * Starts to follow goals of any kind.
   *
   * @param obstacles gives each goal without a condition a supplier of the reason why it is not met
   */
  public Scorecard(
      SimCluster cluster,
      List<? extends Goal> goals,
      Function<Goal, Supplier<Optional<String>>> obstacles) {
    this.facts = cluster.facts();
    goals.forEach(goal -> all.add(new Watched(goal)));
    var polled = new ArrayList<Runnable>();
    for (Watched one : all) {
      if (one.goal instanceof Criterion criterion) {
        one.watch = Optional.of(ConditionWatch.start(cluster, criterion.condition(), one::saw));
      } else {
        Supplier<Optional<String>> obstacle = obstacles.apply(one.goal);
        polled.add(() -> one.found(obstacle.get()));
      }
    }
    if (!polled.isEmpty()) {
      EventQueue queue = cluster.infrastructure().queue();
      queue.instants().observe(() -> poll(queue, polled));
    }
  }

  /**
   * Polls at whole seconds, so that a page and a run see the same results. It uses an expiry
   * instead of an event, so the trace does not change.
   */
  private boolean poll(EventQueue queue, List<Runnable> polled) {
    if (queue.nowNanos() >= nextPollNanos) {
      nextPollNanos = (queue.nowNanos() / POLL_NANOS + 1) * POLL_NANOS;
      polled.forEach(Runnable::run);
    }
    queue.changes().expireAt(nextPollNanos);
    return !stopped;
  }

  public List<Standing> standings() {
    all.forEach(one -> one.watch.ifPresent(ConditionWatch::refresh));
    return all.stream().map(Watched::standing).toList();
  }

  /** Returns for how long all criteria have been met without a break; empty if one is not met. */
  public OptionalLong metForNanos() {
    return allMetSinceNanos.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(facts.timeNanos() - allMetSinceNanos.getAsLong());
  }

  /** Returns the longest time so far for which all criteria were met. */
  public long longestMetNanos() {
    return Math.max(longestNanos, metForNanos().orElse(0));
  }

  /** Returns whether a criterion can no longer be met. */
  public boolean isLost() {
    return all.stream().anyMatch(one -> one.lostNanos.isPresent());
  }

  public void stop() {
    stopped = true;
    all.forEach(one -> one.watch.ifPresent(ConditionWatch::stop));
  }

  private void changed() {
    if (!all.stream().allMatch(one -> one.met)) {
      longestNanos = longestMetNanos();
      allMetSinceNanos = OptionalLong.empty();
    } else if (allMetSinceNanos.isEmpty()) {
      allMetSinceNanos = OptionalLong.of(facts.timeNanos());
    }
  }

  private final class Watched {
    private final Goal goal;
    private Optional<ConditionWatch> watch = Optional.empty();
    private boolean met;
    private OptionalLong lostNanos = OptionalLong.empty();

    /**
     * The values when an {@code always} goal failed, or why a goal without a condition is unmet.
     */
    private String noted = "";

    Watched(Goal goal) {
      this.goal = goal;
    }

    boolean saw(Sample sample) {
      met = sample.is(true);
      if (!met && goal.always()) {
        noted = values();
        lostNanos = OptionalLong.of(facts.timeNanos());
      }
      changed();
      return lostNanos.isEmpty();
    }

    void found(Optional<String> obstacle) {
      met = obstacle.isEmpty();
      noted = obstacle.orElse("");
      changed();
    }

    private String values() {
      return goal instanceof Criterion criterion && lostNanos.isEmpty()
          ? criterion.condition().explain(facts)
          : noted;
    }

    Standing standing() {
      return new Standing(goal, met, lostNanos, values());
    }
  }
}
