package dev.swarmsim.simulator.runner.verdict;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.run.OutageComparison;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.cluster.WorkloadEvent;
import dev.swarmsim.simulator.run.evaluator.ConditionWatch;
import dev.swarmsim.simulator.runner.meter.OutageMeter;
import dev.swarmsim.simulator.runner.meter.Period;
import dev.swarmsim.simulator.runner.meter.PeriodLog;
import dev.swarmsim.simulator.runner.meter.ShortPeriods;
import dev.swarmsim.simulator.scenario.SeenEffect;
import dev.swarmsim.simulator.scenario.expression.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Observes what a run has of the entries under {@code seen}, and its downtime. Its times are whole
 * seconds, like those of real events. {@link ReplayVerdict} judges the result.
 */
final class SeenWatch {

  private final WorldStage stage;
  private final List<Watched> effects = new ArrayList<>();
  private final Map<String, OutageComparison.Shortage> shortages = new TreeMap<>();
  private final Set<String> failingAtStart = new TreeSet<>();
  private final ShortPeriods downtime;
  private final SeenEventWatch events;
  private final FaultAim aim;
  private final BooleanSupplier formed;
  private long withoutWritesNanos;
  private final PeriodLog<String> outages =
      new PeriodLog<>(period -> withoutWritesNanos += period.nanos());

  /**
   * What a whole run has shown.
   *
   * @param surplus its events that the real cluster did not have
   * @param writes how long no write was possible, as its {@code downNanos}
   */
  record Observed(
      OutageComparison comparison,
      List<SeenEventWatch.Match> events,
      List<WorkloadEvent> surplus,
      OutageComparison.Shortage writes,
      FaultAim aim) {}

  private static final class Watched {
    private final SeenEffect real;

    /** A condition that holds from the start has not turned true. */
    private boolean held = true;

    private Optional<Long> nearestNanos = Optional.empty();

    Watched(SeenEffect real) {
      this.real = real;
    }

    boolean saw(Sample sample, long nowNanos, boolean counts) {
      if (counts && sample.is(true) && !held) {
        turnedTrue(Math.ceilDiv(nowNanos, SECOND_NANOS) * SECOND_NANOS);
      }
      held = sample.truth().orElse(held);
      // The watch ends when no later time can be nearer to the real one.
      return nearestNanos.isEmpty()
          || nowNanos - real.timeNanos() < Math.abs(nearestNanos.get() - real.timeNanos());
    }

    void turnedTrue(long nanos) {
      if (nearestNanos.isEmpty()
          || Math.abs(nanos - real.timeNanos()) < Math.abs(nearestNanos.get() - real.timeNanos())) {
        nearestNanos = Optional.of(nanos);
      }
    }
  }

  SeenWatch(WorldStage stage, BooleanSupplier formed) {
    this.formed = formed;
    this.stage = stage;
    this.downtime =
        new ShortPeriods(stage.cluster(), stage.bootNanos(), period -> count(period, false));
    this.events = new SeenEventWatch(stage.cluster(), stage.scenario().seenEvents());
    this.aim = new FaultAim(stage);
    OutageMeter.watchWritesAfterStart(
        stage.cluster(), obstacle -> countWrites(obstacle.isPresent()));
    stage.scenario().seen().forEach(real -> effects.add(new Watched(real)));
    if (!effects.isEmpty()) {

      stage.cluster().infrastructure().queue().instants().atEndOf(0, this::start);
    }
  }

  private void start() {
    // What turns true while the cluster forms by itself is no effect of an outage.
    BooleanSupplier counts = () -> aim.hasSeenAStep() || formed.getAsBoolean();
    for (Watched effect : effects) {
      ConditionWatch.start(
          stage.cluster(),
          effect.real.that(),
          sample -> effect.saw(sample, stage.nowNanos(), counts.getAsBoolean()));
    }
  }

  private void countWrites(boolean blocked) {
    outages.set("writes", blocked, stage.nowNanos());
  }

  /** Rounds to whole seconds. What has happened takes at least one. */
  private static OutageComparison.Shortage rounded(OutageComparison.Shortage exact) {
    return new OutageComparison.Shortage(
        exact.workload(), rounded(exact.shortNanos()), rounded(exact.downNanos()), exact.lasts());
  }

  private static long rounded(long nanos) {
    return Math.max(Long.signum(nanos), (nanos + SECOND_NANOS / 2) / SECOND_NANOS) * SECOND_NANOS;
  }

  private void count(Period<ShortPeriods.Shortage> period, boolean lasts) {
    String name = period.value().workload();
    OutageComparison.Shortage sum =
        shortages.getOrDefault(name, new OutageComparison.Shortage(name, 0, 0, false));
    shortages.put(
        name,
        new OutageComparison.Shortage(
            name,
            sum.shortNanos() + period.nanos(),
            sum.downNanos() + (period.value().none() ? period.nanos() : 0),
            lasts));
    if (period.fromNanos() == 0) {
      failingAtStart.add(name);
    }
  }

  /** Call it once, when the run has reached its end. */
  Observed close() {
    downtime.lasting(stage.nowNanos()).forEach(period -> count(period, true));
    countWrites(false);
    boolean blocked = !stage.facts().writable();
    List<OutageComparison.Row> rows =
        effects.stream()
            .map(effect -> new OutageComparison.Row(effect.real, effect.nearestNanos))
            .toList();
    List<SeenEventWatch.Match> matches = events.matches();
    return new Observed(
        new OutageComparison(rows, shortages.values().stream().map(SeenWatch::rounded).toList()),
        matches,
        events.surplus().stream()
            .filter(event -> !failingAtStart.contains(event.workload()))
            .toList(),
        rounded(new OutageComparison.Shortage("writes", 0, withoutWritesNanos, blocked)),
        aim);
  }
}
