package dev.swarmsim.simulator.runner.verdict;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.cluster.WorkloadEvent;
import dev.swarmsim.simulator.scenario.SeenEffect;
import dev.swarmsim.simulator.scenario.SeenEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Pairs the real events under {@code seen} with those of a run, one for each replica. */
final class SeenEventWatch {

  /** The containers of one pod start or stop within this time. */
  private static final long TOGETHER_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A warning that returns after a longer pause is a new one. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(40);

  /** About 40 MB. Later events of the run are paired with nothing. */
  private static final int MAX_SERIES = 200_000;

  /** An event of one replica, with its repetitions. */
  private static final class Series {
    private final WorkloadEvent first;
    private long lastNanos;
    private boolean paired;

    Series(WorkloadEvent first) {
      this.first = first;
    }
  }

  /**
   * The result of looking for a real event in the run.
   *
   * @param simulatedNanos empty if the run has no such event that is still unpaired
   * @param difference such as "4s earlier"
   */
  record Match(SeenEvent real, Optional<Long> simulatedNanos, boolean agrees, String difference) {}

  private final List<SeenEvent> real;
  private final Set<String> reasons = new TreeSet<>();

  /** By workload and reason, in order of time. */
  private final Map<String, List<Series>> series = new TreeMap<>();

  /** The latest series, by workload, replica and reason. */
  private final Map<String, Series> latest = new TreeMap<>();

  private final Set<String> pairedUnits = new TreeSet<>();
  private int size;

  SeenEventWatch(SimCluster cluster, List<SeenEvent> real) {
    this.real = real;
    real.forEach(event -> reasons.add(event.reason()));
    if (!real.isEmpty()) {
      cluster.trackEvents(this::add);
    }
  }

  private List<Series> seriesOf(String workload, String reason, boolean warning) {
    return series.computeIfAbsent(workload + " " + reason + warning, _ -> new ArrayList<>());
  }

  private void add(WorkloadEvent event) {
    if (!(event.warning() || reasons.contains(event.reason())) || size == MAX_SERIES) {
      return;
    }
    String key = event.workload() + " " + event.unit() + " " + event.reason();
    Series last = latest.get(key);
    if (last == null
        || event.timeNanos() - last.lastNanos > (event.warning() ? PAUSE_NANOS : TOGETHER_NANOS)) {
      last = new Series(event);
      latest.put(key, last);
      seriesOf(event.workload(), event.reason(), event.warning()).add(last);
      size++;
    }
    last.lastNanos = event.timeNanos();
  }

  /** Returns a match for each real event, in their order. Call it once, after the run. */
  List<Match> matches() {
    // Earliest deadline first, each taking the earliest series that fit: this pairs the most
    // events.
    var paired = new TreeMap<Integer, List<Series>>();
    IntStream.range(0, real.size())
        .boxed()
        .sorted(Comparator.comparingLong(i -> real.get(i).timeNanos() + real.get(i).withinNanos()))
        .forEachOrdered(i -> paired.put(i, pair(real.get(i))));
    return paired.keySet().stream().map(i -> match(real.get(i), paired.get(i))).toList();
  }

  private List<Series> unpaired(SeenEvent event) {
    return seriesOf(event.workload(), event.reason(), event.warning()).stream()
        .filter(one -> !one.paired)
        .toList();
  }

  private List<Series> pair(SeenEvent event) {
    var taken = new ArrayList<Series>();
    var units = new TreeSet<String>();
    // A new replica is a better match than the restart of one that is paired already.
    var candidates = new ArrayList<>(unpaired(event));
    candidates.sort(
        Comparator.comparing(one -> pairedUnits.contains(one.first.unit() + event.reason())));
    for (Series one : candidates) {
      if (taken.size() < event.replicas().orElse(1)
          && distance(one, event) <= event.withinNanos()
          && units.add(one.first.unit())) {
        one.paired = true;
        pairedUnits.add(one.first.unit() + event.reason());
        taken.add(one);
      }
    }
    return taken;
  }

  private static long distance(Series one, SeenEvent event) {
    return Math.abs(one.first.timeNanos() - event.timeNanos());
  }

  private Match match(SeenEvent event, List<Series> paired) {
    Optional<Long> nanos =
        (paired.isEmpty() ? unpaired(event) : paired)
            .stream()
                .min(Comparator.comparingLong(one -> distance(one, event)))
                .map(one -> Math.ceilDiv(one.first.timeNanos(), SECOND_NANOS) * SECOND_NANOS);
    if (nanos.isEmpty()) {
      return new Match(event, nanos, false, "did not happen");
    }
    if (!paired.isEmpty() && paired.size() < event.replicas().orElse(1)) {
      return new Match(event, nanos, false, "only " + Prose.count(paired.size(), "replica"));
    }
    for (Series one : paired) {
      long lateNanos = one.lastNanos - event.untilNanos().orElse(one.lastNanos);
      if (Math.abs(lateNanos) > event.withinNanos()) {
        return new Match(event, nanos, false, "ended " + shift(lateNanos));
      }
    }
    return new Match(event, nanos, !paired.isEmpty(), shift(nanos.get() - event.timeNanos()));
  }

  private static String shift(long nanos) {
    return Prose.seconds(Math.abs(nanos)) == 0
        ? "none"
        : Prose.duration(Math.abs(nanos)) + (nanos < 0 ? " earlier" : " later");
  }

  /**
   * Returns the simulated events that were not seen in reality: warnings of further replicas, and
   * events of further workloads. They count only where the real events were counted too. Call it
   * after {@link #matches}.
   */
  List<WorkloadEvent> surplus() {
    Set<String> listed = real.stream().map(SeenEvent::workload).collect(Collectors.toSet());
    var found = new ArrayList<WorkloadEvent>();
    for (List<Series> ofOneKind : series.values()) {
      var units = new TreeSet<String>();
      for (Series one : ofOneKind) {
        if (units.add(one.first.unit())
            && (one.first.warning() || !listed.contains(one.first.workload()))
            && !one.paired
            && wasCounted(one)) {
          found.add(one.first);
        }
      }
    }
    return found;
  }

  /**
   * Returns whether the real record would show this series, had it happened. Short warnings with
   * other reasons than the real ones do not count, since a healthy cluster has them too.
   */
  private boolean wasCounted(Series one) {
    boolean lasts = one.lastNanos - one.first.timeNanos() > SeenEffect.USUAL_WITHIN_NANOS;
    boolean counted = false;
    boolean recorded = false;
    for (SeenEvent event : real) {
      boolean related =
          event.reason().equals(one.first.reason())
              || (lasts && event.workload().equals(one.first.workload()));
      counted |= related && event.replicas().isPresent();
      recorded |=
          (one.first.warning() ? event.lastNanos() : event.timeNanos()) >= one.first.timeNanos();
    }
    return counted && recorded;
  }
}
