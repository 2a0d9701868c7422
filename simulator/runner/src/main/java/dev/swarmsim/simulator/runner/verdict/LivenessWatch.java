package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.run.UntestedCheck;
import dev.swarmsim.simulator.run.cluster.LivenessGoal;
import dev.swarmsim.simulator.run.steps.Ledger;
import dev.swarmsim.simulator.run.steps.StepRunner;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.LivenessPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Checks that the cluster recovers at the end of a scenario.
 *
 * <p>Heals all workers and a core of managers that can make progress. The other machines keep their
 * faults and are partitioned from the core. Then it must reach the orchestrator's {@link
 * LivenessGoal}.
 */
final class LivenessWatch {
  private static final String NAME = ExpectedVerdict.LIVENESS;
  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Infrastructure infrastructure;
  private final Injectors faults;
  private final LivenessGoal convergence;
  private final Ledger ledger;
  private final StepRunner steps;
  private final LivenessPlan plan;
  private final LivenessCore core;
  private final boolean mayBeUntested;
  private final int number;
  private List<String> managers = List.of();

  /**
   * @param core must already be registered as an observer
   */
  LivenessWatch(
      Injectors faults,
      LivenessGoal convergence,
      Ledger ledger,
      StepRunner steps,
      LivenessPlan plan,
      LivenessCore core,
      boolean mayBeUntested) {
    this.infrastructure = faults.infrastructure();
    this.faults = faults;
    this.convergence = convergence;
    this.ledger = ledger;
    this.steps = steps;
    this.plan = plan;
    this.core = core;
    this.mayBeUntested = mayBeUntested;
    this.number = ledger.enterNamed(NAME, NAME, plan.line());
  }

  void schedule() {
    infrastructure.queue().at(plan.healNanos(), this::heal);
  }

  /** Returns whether the check has been decided. */
  boolean decided() {
    return !ledger.open(number);
  }

  private void heal() {
    steps.freeze();
    // A manager with a damaged log is right not to start.
    List<String> intact =
        infrastructure.installed().targets().managers().stream()
            .filter(name -> !faults.disks().damaged(name))
            .toList();
    // Healing repairs neither addresses nor certificates, so prefer a core that needs no such
    // repair.
    List<String> candidates =
        intact.stream().filter(name -> convergence.canConnect(List.of(name))).toList();
    var random = infrastructure.streams().stream("liveness");
    Optional<List<String>> chosen = core.draw(candidates, random);
    if (chosen.isEmpty() && !candidates.equals(intact)) {
      candidates = intact;
      chosen = core.draw(candidates, random);
    }
    if (chosen.isEmpty()) {
      excuse(
          "the remaining voters (%s) cannot form a quorum: no progress is expected"
              .formatted(String.join(", ", intact)));
      return;
    }
    managers =
        switch (plan.core()) {
          case RANDOM_MAJORITY -> chosen.get();
          case ALL -> candidates;
        };
    var healed = new ArrayList<>(managers);
    infrastructure.installed().targets().workers().stream()
        .filter(node -> !healed.contains(node))
        .forEach(healed::add);
    faults.revive(healed);
    separate(healed);
    poll();
  }

  /**
   * Partitions the core from the other machines. Otherwise one of those could lead a part of the
   * core, and the rest of the core would wait forever although the cluster works.
   */
  private void separate(List<String> healed) {
    List<String> outside =
        infrastructure.names().stream().filter(name -> !healed.contains(name)).toList();
    if (!outside.isEmpty()) {
      faults.links().partition(NAME, List.of(healed, outside), true, true);
    }
  }

  private void poll() {
    Optional<String> missing = convergence.missing(managers);
    long now = infrastructure.nowNanos();
    if (missing.isEmpty()) {
      ledger.decide(
          number, Outcome.HELD, now, "converged after " + Durations.format(now - plan.healNanos()));
    } else if (now >= plan.endNanos() && !core.progresses(managers)) {
      excuse(
          "after a pending membership change, %s are not a quorum: no progress is expected"
              .formatted(String.join(", ", managers)));
    } else if (now >= plan.endNanos() && !convergence.canConnect(managers)) {
      excuse(
          "one of %s is locked, or has an invalid certificate, a new address, no member or another cluster: no progress is expected"
              .formatted(String.join(", ", managers)));
    } else if (now >= plan.endNanos()) {
      ledger.decide(
          number,
          Outcome.BROKEN,
          now,
          "%s: %s, %s after %s could make progress"
              .formatted(
                  NAME,
                  missing.get(),
                  Durations.format(plan.withinNanos()),
                  String.join(", ", managers)));
    } else {
      infrastructure.queue().at(Math.min(plan.endNanos(), now + POLL_NANOS), this::poll);
    }
  }

  /** No recovery is possible, so the run has not tested one. */
  private void excuse(String why) {
    ledger.untested(
        number, infrastructure.nowNanos(), UntestedCheck.Gap.OCCASION, why, mayBeUntested);
  }
}
