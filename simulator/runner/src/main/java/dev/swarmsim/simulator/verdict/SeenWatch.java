package dev.swarmsim.simulator.verdict;

import dev.swarmsim.simulator.cluster.OutageComparison;
import dev.swarmsim.simulator.cluster.WorkloadEvent;
import dev.swarmsim.simulator.cluster.evaluator.ConditionWatch;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.scenario.SeenEffect;
import dev.swarmsim.simulator.scenario.expression.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Observes what a run has of the entries under {@code seen}, and its downtime. Its times are
 * rounded up to whole seconds, like those of real events. {@link ReplayVerdict} judges the result.
 */
final class SeenWatch {
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final SimStage stage;
  private final List<Watched> effects = new ArrayList<>();
  private final Map<String, OutageComparison.Shortage> shortages = new TreeMap<>();
  private final Set<String> failingAtStart = new TreeSet<>();
  private final DowntimeMeter downtime;
  private final SeenEventWatch events;
  private final FaultAim aim;

  /**
   * What a whole run has shown.
   *
   * @param surplus its events that the real cluster did not have
   */
  record Observed(
      OutageComparison comparison,
      List<SeenEventWatch.Match> events,
      List<WorkloadEvent> surplus,
      FaultAim aim) {}

  private static final class Watched {
    private final SeenEffect real;

    /** A condition that holds from the start has not turned true. */
    private boolean held = true;

    private Optional<Long> nearestNanos = Optional.empty();

    Watched(SeenEffect real) {
      this.real = real;
    }

    boolean saw(Sample sample, long nowNanos) {
      if (sample.is(true) && !held) {
        turnedTrue(Math.ceilDiv(nowNanos, SECOND_NANOS) * SECOND_NANOS);
      }
      held = sample.truth().orElse(held);
      return true;
    }

    void turnedTrue(long nanos) {
      if (nearestNanos.isEmpty()
          || Math.abs(nanos - real.timeNanos()) < Math.abs(nearestNanos.get() - real.timeNanos())) {
        nearestNanos = Optional.of(nanos);
      }
    }
  }

  SeenWatch(SimStage stage) {
    this.stage = stage;
    this.downtime = new DowntimeMeter(stage, period -> count(period, false));
    this.events = new SeenEventWatch(stage.cluster(), stage.scenario().seenEvents());
    this.aim = new FaultAim(stage);
    stage.scenario().seen().forEach(real -> effects.add(new Watched(real)));
    if (!effects.isEmpty()) {
      // In the first second, an imported cluster only takes up its state.
      stage.cluster().infrastructure().queue().instants().atEndOf(SECOND_NANOS, this::start);
    }
  }

  private void start() {
    for (Watched effect : effects) {
      ConditionWatch.start(
          stage.cluster(), effect.real.that(), sample -> effect.saw(sample, stage.nowNanos()));
    }
  }

  private void count(DowntimeMeter.Period period, boolean lasts) {
    String name = period.workload();
    OutageComparison.Shortage sum =
        shortages.getOrDefault(name, new OutageComparison.Shortage(name, 0, 0, false));
    shortages.put(
        name,
        new OutageComparison.Shortage(
            name,
            sum.shortNanos() + period.nanos(),
            sum.downNanos() + (period.none() ? period.nanos() : 0),
            lasts));
    if (period.fromNanos() == SECOND_NANOS) {
      failingAtStart.add(name);
    }
  }

  /** Call it once, when the run has reached its end. */
  Observed close() {
    downtime.lasting(stage.nowNanos()).forEach(period -> count(period, true));
    List<OutageComparison.Row> rows =
        effects.stream()
            .map(effect -> new OutageComparison.Row(effect.real, effect.nearestNanos))
            .toList();
    List<SeenEventWatch.Match> matches = events.matches();
    return new Observed(
        new OutageComparison(rows, List.copyOf(shortages.values())),
        matches,
        events.surplus().stream()
            .filter(event -> !failingAtStart.contains(event.workload()))
            .toList(),
        aim);
  }
}
