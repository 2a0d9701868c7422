package dev.swarmsim.simulator.verdict;

import dev.swarmsim.simulator.cluster.OutageComparison;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.cluster.steps.Ledger;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.SeenEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Decides the expectations under {@code seen}, and measures the shortages of workloads. It samples
 * once in each second that has events, and adds no event, so quiet time can still be skipped.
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
    stage.afterEachEvent(this::sample);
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
    for (Watched effect : effects) {
      boolean holds = effect.real.that().holds(stage.facts());
      if (holds && !effect.held) {
        effect.turnedTrue(dueNanos);
      }
      effect.held = holds;
    }
    countShortages(dueNanos - sampledNanos);
    sampledNanos = dueNanos;
  }

  private void countShortages(long elapsedNanos) {
    Map<String, List<String>> placement = stage.view().placement();
    placement.keySet().forEach(name -> workloads.computeIfAbsent(name, unknown -> new Tally()));
    // Without a running member there is no store that could say how many units are desired.
    boolean stored = !stage.view().liveMembers().isEmpty();
    workloads.forEach(
        (name, tally) -> {
          if (tally.running < tally.desired) {
            tally.shortNanos += elapsedNanos;
            tally.downNanos += tally.running == 0 ? elapsedNanos : 0;
          }
          tally.running = placement.getOrDefault(name, List.of()).size();
          tally.desired = stored ? stage.facts().replicas(qualified(name)) : tally.desired;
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
            effect.number, CheckResult.Outcome.HELD, effect.nearestNanos.orElseThrow(), "");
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
