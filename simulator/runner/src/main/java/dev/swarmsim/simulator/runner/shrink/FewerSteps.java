package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.List;

/** Shrink pass that removes as many faults, or commands, as possible. */
final class FewerSteps implements Pass {
  private final String name;
  private final boolean commands;

  private FewerSteps(String name, boolean commands) {
    this.name = name;
    this.commands = commands;
  }

  static Pass faults() {
    return new FewerSteps("fewer faults", false);
  }

  static Pass commands() {
    return new FewerSteps("fewer commands", true);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public void improve(CandidateTester tester) {
    ScenarioSpec from = tester.best();
    List<Step> untouched =
        from.steps().stream().filter(step -> ScenarioSize.isCommand(step) != commands).toList();
    List<Step> mine =
        from.steps().stream().filter(step -> ScenarioSize.isCommand(step) == commands).toList();
    tester.minimize(
        mine, kept -> ScenarioEdits.withSteps(from, merged(from.steps(), kept, untouched)));
  }

  /** Merges steps in file order, which breaks ties between equal times. */
  private static List<Step> merged(List<Step> order, List<Step> kept, List<Step> untouched) {
    var merged = new ArrayList<Step>();
    for (Step step : order) {
      if (contains(kept, step) || contains(untouched, step)) {
        merged.add(step);
      }
    }
    return merged;
  }

  @SuppressWarnings("ReferenceEquality") // Distinct steps may be equal.
  private static boolean contains(List<Step> steps, Step sought) {
    return steps.stream().anyMatch(step -> step == sought);
  }
}
