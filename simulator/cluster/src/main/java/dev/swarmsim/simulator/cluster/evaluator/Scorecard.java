package dev.swarmsim.simulator.cluster.evaluator;

import dev.swarmsim.simulator.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.Criterion;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.scenario.expression.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Follows the points of a lesson's step, or the goals of an exercise, from now on. A condition that
 * cannot be known is not met.
 */
public final class Scorecard {
  /**
   * The present state of a criterion.
   *
   * @param lostNanos when one with {@code always} first failed; it can then never be met
   * @param values its condition with the values of its facts, now or at that time
   */
  public record Standing(Criterion criterion, boolean met, OptionalLong lostNanos, String values) {}

  private final Facts facts;
  private final List<Watched> all = new ArrayList<>();
  private OptionalLong allMetSinceNanos = OptionalLong.empty();
  private long longestNanos;

  public Scorecard(SimCluster cluster, List<Criterion> criteria) {
    this.facts = cluster.facts();
    criteria.forEach(criterion -> all.add(new Watched(criterion)));
    all.forEach(
        one -> one.watch = ConditionWatch.start(cluster, one.criterion.condition(), one::saw));
  }

  public List<Standing> standings() {
    all.forEach(one -> one.watch.refresh());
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
    all.forEach(one -> one.watch.stop());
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
    private final Criterion criterion;
    private ConditionWatch watch;
    private boolean met;
    private OptionalLong lostNanos = OptionalLong.empty();
    private String lostValues = "";

    Watched(Criterion criterion) {
      this.criterion = criterion;
    }

    boolean saw(Sample sample) {
      met = sample.is(true);
      if (!met && criterion.always()) {
        lostNanos = OptionalLong.of(facts.timeNanos());
        lostValues = criterion.condition().explain(facts);
      }
      changed();
      return lostNanos.isEmpty();
    }

    Standing standing() {
      String values = lostNanos.isPresent() ? lostValues : criterion.condition().explain(facts);
      return new Standing(criterion, met, lostNanos, values);
    }
  }
}
