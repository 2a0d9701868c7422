package dev.swarmsim.simulator.verdict;

import dev.swarmsim.simulator.cluster.OutageComparison;
import dev.swarmsim.simulator.cluster.evaluator.ConditionWatch;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.cluster.steps.Ledger;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.SeenEffect;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Sample;
import dev.swarmsim.simulator.scenario.expression.Value;
import dev.swarmsim.simulator.text.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Decides the expectations under {@code seen}, and measures the shortages of workloads. Its times
 * are rounded up to whole seconds, like those of real events.
 */
final class SeenWatch {
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final SimStage stage;
  private final Ledger ledger;
  private final List<Watched> effects = new ArrayList<>();
  private final Map<String, Tally> workloads = new TreeMap<>();
  private long sampledNanos;

  private static final class Watched {
    private final SeenEffect real;
    private final int number;

    /** A condition that holds from the start has not turned true. */
    private boolean held = true;

    private Optional<Long> nearestNanos = Optional.empty();

    Watched(SeenEffect real, int number) {
      this.real = real;
      this.number = number;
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

  private static final class Tally {
    private int running;
    private int desired;
    private long shortNanos;
    private long downNanos;
  }

  SeenWatch(SimStage stage, Ledger ledger) {
    this.stage = stage;
    this.ledger = ledger;
    for (SeenEffect real : stage.scenario().seen()) {
      effects.add(new Watched(real, ledger.enter(real.title(), real.line())));
    }
    // In the first second, an imported cluster only takes up its state.
    stage.cluster().infrastructure().queue().instants().atEndOf(SECOND_NANOS, this::start);
    stage.afterEachEvent(this::sample);
  }

  private void start() {
    for (Watched effect : effects) {
      ConditionWatch.start(
          stage.cluster(), effect.real.that(), sample -> effect.saw(sample, stage.nowNanos()));
    }
  }

  /** The state before an event is that of the whole time since the previous one. */
  private void sample() {
    long dueNanos =
        Math.max(
            sampledNanos + SECOND_NANOS,
            Math.ceilDiv(stage.nowNanos(), SECOND_NANOS) * SECOND_NANOS);
    if (stage.nextNanos() <= dueNanos) {
      return;
    }
    countShortages(dueNanos - sampledNanos);
    sampledNanos = dueNanos;
  }

  private void countShortages(long elapsedNanos) {
    Map<String, List<String>> placement = stage.view().placement();
    placement.keySet().forEach(name -> workloads.computeIfAbsent(name, unknown -> new Tally()));
    workloads.forEach(
        (name, tally) -> {
          if (tally.running < tally.desired) {
            tally.shortNanos += elapsedNanos;
            tally.downNanos += tally.running == 0 ? elapsedNanos : 0;
          }
          tally.running = placement.getOrDefault(name, List.of()).size();
          tally.desired =
              stage
                  .facts()
                  .known(new Fact.Replicas(qualified(name)))
                  .map(desired -> (int) ((Value.Count) desired).count())
                  .orElse(tally.desired);
        });
  }

  /** In a fact, a name without a namespace would mean all namespaces. */
  private String qualified(String name) {
    return stage.orchestrator().has(Capability.NAMESPACES) && !name.contains("/")
        ? "default/" + name
        : name;
  }

  /** Decides the expectations of a run that has reached its end. */
  void close() {
    var rows = new ArrayList<OutageComparison.Row>();
    for (Watched effect : effects) {
      var row = new OutageComparison.Row(effect.real, effect.nearestNanos);
      rows.add(row);
      if (row.agrees()) {
        ledger.decide(
            effect.number,
            CheckResult.Outcome.HELD,
            effect.nearestNanos.orElseThrow(),
            "it turned true at " + Durations.withDays(effect.nearestNanos.get()));
      } else {
        String detail =
            effect.nearestNanos.isEmpty()
                ? "in the simulation it never turned true"
                : "in the simulation it turned true " + row.difference();
        ledger.decide(effect.number, CheckResult.Outcome.BROKEN, effect.real.lastNanos(), detail);
      }
    }
    var shortages = new ArrayList<OutageComparison.Shortage>();
    workloads.forEach(
        (name, tally) -> {
          if (tally.shortNanos > 0) {
            shortages.add(
                new OutageComparison.Shortage(
                    name, tally.shortNanos, tally.downNanos, tally.running < tally.desired));
          }
        });
    stage.cluster().setup().events().compared(new OutageComparison(rows, shortages));
  }
}
