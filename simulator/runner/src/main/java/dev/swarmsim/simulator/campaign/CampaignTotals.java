package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.campaign.RunRecord.Verdict;
import dev.swarmsim.simulator.run.Failure;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Totals of a campaign. They do not depend on the order in which runs are added, and may combine
 * several shards.
 */
public final class CampaignTotals {
  private static final Comparator<RunRecord> QUICKEST =
      Comparator.comparingLong(RunRecord::events)
          .thenComparing(RunRecord::scenario)
          .thenComparingLong(RunRecord::seed);

  private final Map<Verdict, Long> verdicts = new EnumMap<>(Verdict.class);
  private final SortedMap<String, Group> groups = new TreeMap<>();
  private final SortedMap<String, Long> reached = new TreeMap<>();
  private long runs;
  private long repeated;
  private long virtualNanos;
  private long events;
  private long wallNanos;

  /**
   * Failures of one kind.
   *
   * @param signature their common signature
   * @param runs number of runs
   * @param quickest the run with the fewest events
   */
  public record Group(String signature, long runs, RunRecord quickest) {
    /** Returns the kind of failure for display; the signature keeps the first wording. */
    public String summary() {
      return quickest.failure().map(Failure::summary).orElse(signature);
    }
  }

  /** Adds a run. */
  public void add(RunRecord run) {
    runs++;
    repeated += run.repeated() ? 1 : 0;
    virtualNanos += run.virtualNanos();
    events += run.events();
    wallNanos += run.wallNanos();
    verdicts.merge(run.verdict(), 1L, Long::sum);
    run.marks().keySet().forEach(mark -> reached.merge(mark, 1L, Long::sum));
    if (run.verdict() != Verdict.HELD) {
      groups.merge(
          run.scenario() + " " + run.signature(),
          new Group(run.signature(), 1, run),
          (a, b) ->
              new Group(
                  a.signature(),
                  a.runs() + b.runs(),
                  QUICKEST.compare(b.quickest(), a.quickest()) < 0 ? b.quickest() : a.quickest()));
    }
  }

  /** Returns the number of runs. */
  public long runs() {
    return runs;
  }

  /** Returns the number of runs with a verdict. */
  public long runs(Verdict verdict) {
    return verdicts.getOrDefault(verdict, 0L);
  }

  /** Returns the number of runs that did not hold. */
  public long failures() {
    return runs - runs(Verdict.HELD);
  }

  /** Returns the number of runs that were repeated to check determinism. */
  public long repeated() {
    return repeated;
  }

  /** Returns the total virtual time, in nanoseconds. */
  public long virtualNanos() {
    return virtualNanos;
  }

  /** Returns the total number of events. */
  public long events() {
    return events;
  }

  /** Returns the real time summed over all threads, in nanoseconds. */
  public long wallNanos() {
    return wallNanos;
  }

  /** Returns the failures by kind, most frequent first. */
  public List<Group> groups() {
    return groups.values().stream()
        .sorted(Comparator.comparingLong(Group::runs).reversed().thenComparing(Group::signature))
        .toList();
  }

  /** Returns how many runs reached each mark. */
  public SortedMap<String, Long> reached() {
    return Collections.unmodifiableSortedMap(reached);
  }

  /** Returns the given marks that no run reached. */
  public SortedSet<String> missed(Collection<String> marks) {
    var missed = new TreeSet<>(marks);
    missed.removeAll(reached.keySet());
    return missed;
  }
}
