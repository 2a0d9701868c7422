package dev.swarmsim.server.saved;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Runs the scenario of a session, from its text, and finds how the run differs from the session.
 */
final class ScenarioTrial {
  /** How far rounding may move an election or a loss of the quorum: a second, less two samples. */
  private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

  private final StageHistory session;
  private final ScenarioSpec scenario;
  private final List<String> differences = new ArrayList<>();
  private int failures;

  /**
   * @param steps a scenario without expectations, which ends when the session does
   */
  ScenarioTrial(ScenarioSpec steps, StageHistory session, ScenarioReader reader) {
    this.session = session;
    long endNanos = steps.endsNanos();
    ScenarioSpec draft = steps.but().expect(SeenExpectations.of(session, steps, endNanos)).build();
    draft = draft.but().endsNanos(Math.max(endNanos, draft.standardEndNanos())).build();
    try {
      scenario = reader.read("the saved scenario", ScenarioWriter.write(draft));
    } catch (ScenarioException invalid) {
      throw new IllegalArgumentException(
          "cannot save the session as a scenario: " + invalid.problems().getFirst().message(),
          invalid);
    }
    run(endNanos);
  }

  /** Returns the scenario. An expectation that its run misses stays in it, and fails that run. */
  ScenarioSpec scenario() {
    return scenario;
  }

  List<String> differences() {
    return differences;
  }

  /** Returns the number of steps and expectations that fail in the run. */
  int failures() {
    return failures;
  }

  /** Returns whether it has faults, and only the state of its nodes depends on them. */
  boolean passesWithoutFaults() {
    List<Step> others =
        scenario.steps().stream().filter(step -> !(step.action() instanceof Fault)).toList();
    Expectations all = scenario.expect();
    var ofOthers = new ArrayList<>(all.claims());
    ofOthers.removeIf(end ->
        end.form() == Claim.Form.AT
            && end.that().facts().stream()
                .anyMatch(fact -> fact instanceof Fact.Up || fact == Fact.Plain.MANAGERS_UP));
    Expectations rest = all.withClaims(ofOthers);
    return others.size() < scenario.steps().size()
        && session.violation.isEmpty()
        && ScenarioRunner.run(scenario.but().steps(others).expect(rest).build(), RunOptions.DEFAULT)
            .held();
  }

  private void run(long endNanos) {
    ScenarioRun run = ScenarioRun.open(scenario, RunOptions.DEFAULT);
    var played = new StageHistory(run.stage());
    while (run.nextNanos().orElse(Long.MAX_VALUE) <= endNanos) {
      run.step();
    }
    Optional<String> violation = played.violation.map(CheckFailure::check);
    if (!violation.equals(session.violation.map(CheckFailure::check))) {
      differences.add(
          violation
              .map(check -> "the check " + check + " fails only in the run")
              .orElse("no built-in check fails in the run"));
    } else if (violation.isEmpty()) {
      compare(session.leaders, played.leaders, leader -> leader + " becomes the leader");
      compare(session.writes, played.writes, writes -> writes.clause);
      comparePlacement(session.placement(), played.placement());
    }

    while (run.step()) {
      // Expectations and commands may end after the session.
    }
    for (CheckResult check : run.end().checks()) {
      if (check.outcome() == CheckResult.Outcome.BROKEN && violation.isEmpty()) {
        failures++;
        differences.add("the run fails at \"" + check.name() + "\"");
      }
    }
  }

  /** Reports only the first difference, since the later ones follow from it. */
  private <T> void compare(
      NavigableMap<Long, T> seen, NavigableMap<Long, T> played, Function<T, String> clause) {
    List<Map.Entry<Long, T>> expected = List.copyOf(seen.entrySet());
    var sinceStart = new TreeMap<>(played.tailMap(session.startNanos(), false));
    Optional.ofNullable(played.floorEntry(session.startNanos()))
        .ifPresent(first -> sinceStart.put(session.startNanos(), first.getValue()));
    List<Map.Entry<Long, T>> actual = List.copyOf(sinceStart.entrySet());
    for (int i = 0; i < Math.max(expected.size(), actual.size()); i++) {
      boolean same =
          i < Math.min(expected.size(), actual.size())
              && expected.get(i).getValue().equals(actual.get(i).getValue())
              && Math.abs(expected.get(i).getKey() - actual.get(i).getKey()) <= TOLERANCE_NANOS;
      if (!same) {
        differences.add(
            "in the session "
                + describe(expected, i, clause)
                + ", and in the run "
                + describe(actual, i, clause));
        return;
      }
    }
  }

  private static <T> String describe(
      List<Map.Entry<Long, T>> changes, int index, Function<T, String> clause) {
    return index < changes.size()
        ? clause.apply(changes.get(index).getValue())
            + " at "
            + VirtualTimes.clock(changes.get(index).getKey())
        : "nothing changes";
  }

  private void comparePlacement(Map<String, List<String>> seen, Map<String, List<String>> played) {
    var workloads = new TreeSet<>(seen.keySet());
    workloads.addAll(played.keySet());
    List<String> none = List.of("no node");
    for (String workload : workloads) {
      if (!Objects.equals(seen.get(workload), played.get(workload))) {
        differences.add(
            "%s ends on %s in the session, and on %s in the run"
                .formatted(
                    workload,
                    Prose.list(seen.getOrDefault(workload, none)),
                    Prose.list(played.getOrDefault(workload, none))));
      }
    }
  }
}
