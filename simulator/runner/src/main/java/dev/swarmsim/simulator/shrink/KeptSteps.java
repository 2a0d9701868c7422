package dev.swarmsim.simulator.shrink;

import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The steps that a failure needs, by their lines. A smaller scenario must need them too, so that
 * another cause cannot take their place.
 *
 * @param groups the check passes without all steps of any one group
 * @param nothingElseFails whether no other check fails then
 */
public record KeptSteps(List<Set<Integer>> groups, boolean nothingElseFails) {
  public static final KeptSteps NONE = new KeptSteps(List.of(), false);

  /** Finds those of a failing scenario. */
  @FunctionalInterface
  public interface Search {
    /**
     * Runs the scenario, also without some of its steps.
     *
     * @param scenario without random choices, and with a line of its own for each step
     * @param stopped ends the search early
     */
    KeptSteps in(ScenarioSpec scenario, BooleanSupplier stopped);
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
