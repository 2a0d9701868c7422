package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioEnd;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Replaces a scenario's run-time choices with their outcomes: resolved targets and file contents.
 */
public final class ResolvedScenarios {
  private ResolvedScenarios() {}

  /**
   * Runs a scenario with its seed and returns concrete variants of it.
   *
   * @return variants that should behave the same, simplest first: resolved and without steps that
   *     matched no node; with those steps; also with {@code when:} kept; unchanged except for
   *     inlined files
   */
  public static List<ScenarioSpec> of(
      ScenarioSpec scenario, WorldTrial.Runs runs, RunOptions options) {
    ScenarioSpec drawn = ScenarioGenerator.concrete(scenario, scenario.seed());
    ScenarioSpec holding = drawn.but().verdict(new ExpectedVerdict.Holds()).build();
    var seen = new Seen();
    try {
      RunResult result = runs.run(holding, options.withSeed(holding.seed()).watchedBy(seen));
      holding = ScenarioEnd.forFile(holding, result.virtualNanos());
    } catch (IllegalStateException | IllegalArgumentException | NullPointerException expected) {
      // The failure may be a simulator bug; the steps before it are still recorded.
    }
    ScenarioSpec whole =
        holding.but().files(new ScenarioFiles(seen.files, Optional.empty())).build();
    return List.of(
        made(whole, seen.begun, false, false),
        made(whole, seen.begun, true, false),
        made(whole, seen.begun, true, true),
        whole);
  }

  /** Records the resolved steps and the files that a run reads. */
  private static final class Seen implements Observer {
    private final Map<String, FaultBegan> begun = new TreeMap<>();
    private final SortedMap<String, String> files = new TreeMap<>();

    @Override
    public void faultBegan(FaultBegan fault) {
      begun.putIfAbsent(fault.id(), fault);
    }

    @Override
    public void fileRead(String path, String text) {
      if (!text.isBlank()) {
        files.put(path.startsWith("./") ? path.substring(2) : path, text);
      }
    }
  }

  private static ScenarioSpec made(
      ScenarioSpec scenario,
      Map<String, FaultBegan> begun,
      boolean keepsUnresolved,
      boolean waits) {
    var steps = new ArrayList<Step>();
    for (int i = 0; i < scenario.steps().size(); i++) {
      Step step = scenario.steps().get(i);
      FaultBegan fault = begun.get(step.id().orElse("step " + (i + 1)));
      if (fault != null && step.when().isPresent() && !waits) {
        steps.add(ScenarioEdits.happening(step, fault.timeNanos(), fault.action()));
      } else if (fault != null) {
        steps.add(ScenarioEdits.doing(step, fault.action()));
      } else if (keepsUnresolved) {
        steps.add(step);
      }
    }
    return ScenarioEdits.withSteps(waits ? scenario : withTimedClaims(scenario, begun), steps);
  }

  /** Replaces the ids of waiting steps with the times at which they ran. */
  private static ScenarioSpec withTimedClaims(
      ScenarioSpec scenario, Map<String, FaultBegan> begun) {
    var claims = new ArrayList<Claim>();
    for (Claim stated : scenario.expect().claims()) {
      Optional<Long> from = stated.fromStep().map(begun::get).map(FaultBegan::timeNanos);
      Optional<Long> to = stated.toStep().map(begun::get).map(FaultBegan::timeNanos);
      Claim timed = stated.startingAt(from.orElse(stated.fromNanos()));
      claims.add(to.map(timed::endingAt).orElse(timed));
    }
    return scenario
        .but()
        .expect(scenario.expect().withClaims(claims))
        .seen(scenario.seen())
        .replay(scenario.replay())
        .build();
  }
}
