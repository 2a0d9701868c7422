package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.OutageComparison;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.cluster.ClusterEvents;
import dev.swarmsim.simulator.run.cluster.WorkloadEvent;
import dev.swarmsim.simulator.run.steps.Ledger;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a run reproduces the real outage that its scenario describes. A remedy changes
 * the outage, so with one the effects under {@code seen} are checked in a run without the remedy.
 */
final class ReplayVerdict {
  static final String OUTAGE = "the run replays the outage";

  private final ScenarioSpec scenario;
  private final WorldStage stage;
  private final Ledger ledger;

  /** The number of the first check under {@code seen}; the others follow it. */
  private final int firstNumber;

  ReplayVerdict(ScenarioSpec scenario, WorldStage stage, Ledger ledger) {
    this.scenario = scenario;
    this.stage = stage;
    this.ledger = ledger;
    this.firstNumber = ledger.size();
    scenario.seen().forEach(effect -> ledger.enter(effect.title(), effect.line()));
    scenario.seenEvents().forEach(event -> ledger.enter(event.title(), event.line()));
  }

  void close(SeenWatch.Observed own, RunOptions options) {
    Optional<RemedyVerdict> control = RemedyVerdict.of(scenario, options);
    SeenWatch.Observed outage = control.flatMap(RemedyVerdict::outage).orElse(own);
    decideConditions(outage.comparison());
    decideEvents(outage.events());
    if (scenario.replay().isPresent()) {
      List<String> doubts = doubts(own, outage);
      if (!doubts.isEmpty()) {
        ledger.decide(
            ledger.enter(OUTAGE, 0),
            CheckResult.Outcome.UNDECIDED,
            stage.nowNanos(),
            String.join("\n", doubts));
      }
    }
    control.ifPresent(remedy -> remedy.decide(stage, own, ledger));

    ClusterEvents events = stage.cluster().setup().events();
    if (!scenario.seen().isEmpty()) {
      events.compared(outage.comparison());
    }
    ReplayTables.effects(outage, control.isPresent()).ifPresent(events::tabulated);
    control
        .flatMap(RemedyVerdict::outage)
        .map(run -> ReplayTables.downtime(run, "without the remedy"))
        .ifPresent(events::tabulated);
    if (scenario.replay().isPresent()
        || !own.comparison().shortages().isEmpty()
        || own.writes().downNanos() > 0) {
      events.tabulated(
          ReplayTables.downtime(
              own, control.isPresent() ? "with the remedy" : "in the simulation"));
    }
  }

  private void decideConditions(OutageComparison comparison) {
    int number = firstNumber;
    for (OutageComparison.Row row : comparison.rows()) {
      if (row.agrees()) {
        long nanos = row.simulatedNanos().orElseThrow();
        ledger.decide(
            number++,
            CheckResult.Outcome.HELD,
            nanos,
            "it turned true at " + Durations.withDays(nanos));
      } else {
        String detail =
            row.simulatedNanos().isEmpty()
                ? "in the simulation it never turned true"
                : "in the simulation it turned true " + row.difference();
        ledger.decide(number++, CheckResult.Outcome.BROKEN, row.real().lastNanos(), detail);
      }
    }
  }

  private void decideEvents(List<SeenEventWatch.Match> matches) {
    // If a real warning is not reproduced, a step is missing. Other events may be missing for
    // the same reason, so they are undecided and not broken.
    boolean unexplained =
        matches.stream().anyMatch(match -> match.real().warning() && !match.agrees());
    int number = firstNumber + scenario.seen().size();
    for (SeenEventWatch.Match match : matches) {
      if (match.agrees()) {
        ledger.decide(number++, CheckResult.Outcome.HELD, match.simulatedNanos().orElseThrow(), "");
      } else {
        String advice =
            match.real().warning()
                ? "\n"
                    + "no step explains this warning; add its cause, or delete the entry if it"
                    + " does not matter"
                : "";
        ledger.decide(
            number++,
            unexplained ? CheckResult.Outcome.UNDECIDED : CheckResult.Outcome.BROKEN,
            match.real().lastNanos(),
            "in the simulation: " + match.difference() + advice);
      }
    }
  }

  private List<String> doubts(SeenWatch.Observed own, SeenWatch.Observed outage) {
    var doubts = new LinkedHashSet<>(scenario.replay().orElseThrow().doubts());
    if (!doubts.isEmpty()) {
      doubts.add("when you have settled a doubt, delete it from the file");
    }
    if (RunVerdict.expectedTitles(scenario).isEmpty()) {
      doubts.add("it has no effect to check; write under expect what happened, or what you want");
    }
    for (WorkloadEvent event : outage.surplus()) {
      doubts.add(
          "a replica of %s has the event %s at %s, which was not seen"
              .formatted(event.workload(), event.reason(), Prose.duration(event.timeNanos())));
    }
    own.aim()
        .missed(outage.aim())
        .forEach((workload, node) -> {
          if (isExpected(scenario, workload)) {
            doubts.add(
                "%s had left %s before that node was hit, perhaps by luck; aim a fault at \"worker-of %s.1\""
                    .formatted(workload, node, workload));
          }
        });
    own.aim()
        .idle()
        .forEach(fault ->
            doubts.add(
                "\""
                    + fault
                    + "\" found no container; aim it at a workload, or at a slot such as"
                    + " web.1"));
    return List.copyOf(doubts);
  }

  /** Returns whether a condition names a workload, perhaps without its namespace. */
  static boolean isExpected(ScenarioSpec scenario, String workload) {
    return scenario.expect().claims().stream()
        .flatMap(claim -> claim.that().services().stream())
        .anyMatch(name -> ("/" + workload).endsWith("/" + name));
  }
}
