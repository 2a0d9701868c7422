package dev.swarmsim.simulator.campaign;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the shards that merged results lack. A shard is complete if each of its seeds has a run in
 * any file, or if it ran until its time limit.
 */
public final class ShardCoverage {
  private final Set<ShardPlan> started = new LinkedHashSet<>();
  private final Set<ShardPlan> timedOut = new HashSet<>();

  /**
   * A shard that is not complete.
   *
   * @param runs how many of its seeds have a run
   * @param missing whether no file belongs to it
   */
  public record Gap(ShardPlan plan, long runs, boolean missing) {}

  /** Adds the plan of a results file. */
  public void add(ShardPlan plan) {
    started.add(plan);
  }

  /**
   * Adds the status of a results file.
   *
   * @param storedRuns number of runs in that file; fewer than in the status if it was truncated
   */
  public void add(ShardStatus status, long storedRuns) {
    if (status.endedBy().equals(Optional.of(CampaignStopReason.TIME))
        && storedRuns >= status.runs()) {
      timedOut.add(status.plan());
    }
  }

  /** Returns the incomplete shards of all campaigns that a plan belongs to. */
  public List<Gap> gaps(RunSet done) {
    var gaps = new ArrayList<Gap>();
    for (ShardPlan first : started.stream().map(plan -> plan.sibling(0)).distinct().toList()) {
      long[] runs = new long[first.shard().count()];
      first
          .seeds()
          .forEach((scenario, range) ->
              done.seeds(scenario, range)
                  .forEach(seed -> runs[Math.floorMod(seed, runs.length)]++));
      for (int index = 0; index < runs.length; index++) {
        ShardPlan plan = first.sibling(index);
        if (runs[index] < plan.runs() && !timedOut.contains(plan)) {
          gaps.add(new Gap(plan, runs[index], !started.contains(plan)));
        }
      }
    }
    return gaps;
  }
}
