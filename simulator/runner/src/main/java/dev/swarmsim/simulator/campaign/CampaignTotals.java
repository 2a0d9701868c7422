package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.campaign.RunRecord.Verdict;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.steps.FailureText;
import java.util.ArrayList;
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
  private final SortedMap<String, Alike> groups = new TreeMap<>();
  private final SortedMap<String, Long> reached = new TreeMap<>();
  private final SortedMap<String, SortedMap<String, Long>> statements = new TreeMap<>();

  /** For each scenario, what all its runs have left untested. */
  private final SortedMap<String, SortedMap<String, String>> untested = new TreeMap<>();

  private long runs;
  private long repeated;
  private long partial;
  private long virtualNanos;
  private long events;
  private long wallNanos;

  /**
   * Failures of one kind: the same check has failed for the same reason.
   *
   * @param signature their common signature, which groups with other reasons may have too
   * @param runs number of runs
   * @param quickest the run with the fewest events
   */
  public record Group(String signature, long runs, RunRecord quickest) {
    /** Returns the kind of failure for display; the signature keeps the first wording. */
    public String summary() {
      return quickest.failure().map(Failure::summary).map(FailureText::once).orElse(signature);
    }
  }

  /** The failures that share scenario, signature and reason. */
  private record Alike(long runs, CampaignRun quickest) {
    Alike plus(Alike other) {
      boolean quicker = QUICKEST.compare(other.quickest.result(), quickest.result()) < 0;
      return new Alike(runs + other.runs, quicker ? other.quickest : quickest);
    }

    Group group() {
      return new Group(quickest.result().signature(), runs, quickest.result());
    }
  }

  private void count(CampaignRun reasoned) {
    RunRecord run = reasoned.result();
    runs++;
    repeated += run.repeated() ? 1 : 0;
    virtualNanos += run.virtualNanos();
    events += run.events();
    wallNanos += run.wallNanos();
    verdicts.merge(run.verdict(), 1L, Long::sum);
    run.marks().keySet().forEach(mark -> reached.merge(mark, 1L, Long::sum));
    if (run.verdict() != Verdict.HELD) {
      groups.merge(prefix(run) + reasoned.reason(), new Alike(1, reasoned), Alike::plus);
    }
  }

  /** Adds a run with what it has tested. */
  public void add(CampaignRun run) {
    count(run);
    partial += run.partial() ? 1 : 0;
    SortedMap<String, String> common =
        untested.computeIfAbsent(run.result().scenario(), _ -> new TreeMap<>(run.untested()));
    common.keySet().retainAll(run.untested().keySet());
    common.replaceAll((name, why) -> Collections.max(List.of(why, run.untested().get(name))));
    for (String statement : run.statements()) {
      statements
          .computeIfAbsent(run.result().scenario(), _ -> new TreeMap<>())
          .merge(statement, 1L, Long::sum);
    }
  }

  /** Returns, for each scenario, how many runs had each result of each expectation. */
  public SortedMap<String, SortedMap<String, Long>> statements() {
    return Collections.unmodifiableSortedMap(statements);
  }

  /**
   * Describes each expectation that no run has tested, and each listed command that has never
   * succeeded. A campaign with one of these is undecided, even if no run has failed.
   */
  public List<String> untested() {
    var lines = new ArrayList<String>();
    untested.forEach((scenario, all) ->
        all.forEach((name, why) ->
            lines.add(
                "no run of %s has tested %s (%s)"
                    .formatted(scenario, name, why.isEmpty() ? "it was never drawn" : why))));
    return lines;
  }

  /** Returns how many of the runs that count as held have left an expectation untested. */
  public long partlyTested() {
    return partial;
  }

  private static String prefix(RunRecord run) {
    return run.scenario() + " " + run.signature() + "\n";
  }

  /** Returns the quickest run of a group with its reason. */
  public CampaignRun withReason(Group group) {
    return groups.tailMap(prefix(group.quickest())).values().stream()
        .map(Alike::quickest)
        .filter(run -> run.result().equals(group.quickest()))
        .findFirst()
        .orElseThrow();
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
        .map(Alike::group)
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
