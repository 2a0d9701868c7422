package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The steps that a failure needs, by their line numbers. A shrunk scenario must need them too, so
 * that the shrinker does not replace the failure's cause by another.
 *
 * @param groups sets of steps; the check passes if any one set is removed completely
 * @param nothingElseFails whether no other check fails once such a set is removed
 */
public record KeptSteps(List<Set<Integer>> groups, boolean nothingElseFails) {
  public static final KeptSteps NONE = new KeptSteps(List.of(), false);

  /** Finds the steps that a failing scenario needs. */
  @FunctionalInterface
  public interface Search {
    /**
     * Runs the scenario, also without some of its steps.
     *
     * @param scenario without random choices, and with a line of its own for each step
     * @param workers run variants concurrently; their deadline ends the search early
     */
    KeptSteps in(ScenarioSpec scenario, OrderedExecutor workers);
  }

  /** Returns all faults as one group, for a failure whose steps are not known. */
  public static KeptSteps anyFault(ScenarioSpec scenario) {
    Set<Integer> faults =
        scenario.steps().stream()
            .filter(step -> step.action() instanceof Fault)
            .map(Step::line)
            .collect(Collectors.toSet());
    return new KeptSteps(List.of(faults), false);
  }
}
