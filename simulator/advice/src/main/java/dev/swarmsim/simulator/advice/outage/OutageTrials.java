package dev.swarmsim.simulator.advice.outage;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ReplayPlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs the scenario of an outage before it is written, with and without its causes. */
final class OutageTrials {
  /** Limits the search in {@link #best}: the most orders tried, and the most events in all runs. */
  private static final int MAX_ORDERS = 8;

  private static final long MAX_EVENTS = 3_000_000;

  private final Consumer<String> notes;
  private final BooleanSupplier cancelled;
  private long events;

  OutageTrials(Consumer<String> notes, BooleanSupplier cancelled) {
    this.notes = notes;
    this.cancelled = cancelled;
  }

  /**
   * Returns the variant of a draft that reproduces the most effects. A real scheduler chooses at
   * random among equally good nodes, and a later node failure hits the replicas that it has placed
   * there. So several orders of such nodes are tried.
   */
  ScenarioSpec best(ScenarioSpec draft) {
    var doubts = new ArrayList<>(draft.replay().orElseThrow().doubts());
    ScenarioSpec plain = withDoubts(draft, List.of());
    if (draft.seen().isEmpty() && draft.seenEvents().isEmpty()) {
      notes.accept("undecided: the events show no effect that can be checked; add an expectation");
      return draft;
    }
    Optional<List<String>> idle =
        misses(
            plain
                .but()
                .steps(
                    draft.steps().stream()
                        .filter(step -> step.action() instanceof Action.Skip)
                        .toList())
                .build());
    if (idle.isEmpty()) {
      doubts.add(
          "the run is too long for the import to try; check that it fails without its steps");
    } else if (idle.get().isEmpty()) {
      doubts.add("it also passes without its causes, so it has tested nothing");
    }

    events = 0;
    ScenarioSpec best = plain;
    List<String> fewest = misses(plain).orElse(List.of());
    for (int order = 1; order < MAX_ORDERS && !fewest.isEmpty() && events < MAX_EVENTS; order++) {
      var steps = new ArrayList<>(plain.steps());
      steps.addFirst(
          new Step(
              Optional.empty(), 5 * SECOND_NANOS, new Action.Shuffle(order), Optional.empty(), 0));
      ScenarioSpec candidate = plain.but().steps(steps).build();
      List<String> missed = misses(candidate).orElse(fewest);
      if (missed.size() < fewest.size()) {
        best = candidate;
        fewest = missed;
      }
    }
    if (!fewest.isEmpty()) {
      notes.accept("differs: the run does not pass " + Prose.oneLine(Prose.list(fewest)));
    }
    doubts.forEach(doubt -> notes.accept("undecided: " + doubt));
    return withDoubts(best, doubts);
  }

  private static ScenarioSpec withDoubts(ScenarioSpec scenario, List<String> doubts) {
    return scenario
        .but()
        .replay(Optional.of(new ReplayPlan(scenario.seenEvents(), doubts)))
        .build();
  }

  /** Returns the checks that do not hold; empty if the run is too long. */
  private Optional<List<String>> misses(ScenarioSpec scenario) {
    ScenarioRun run = ScenarioRun.open(scenario, RunOptions.DEFAULT);
    while (run.step()) {
      if (cancelled.getAsBoolean()) {
        throw new CancellationException();
      } else if (++events >= MAX_EVENTS) {
        return Optional.empty();
      }
    }
    return Optional.of(
        run.end().checks().stream()
            .filter(check -> check.outcome() != CheckResult.Outcome.HELD)
            .map(check -> '"' + check.name() + '"')
            .toList());
  }
}
