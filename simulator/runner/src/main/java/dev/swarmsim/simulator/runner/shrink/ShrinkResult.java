package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.scenario.ScenarioSpec;

/**
 * The result of shrinking.
 *
 * @param scenario the scenario that still fails, with a verdict that expects it to
 * @param failure how it fails
 * @param before the original size
 * @param after the final size
 * @param runs how many scenarios were run
 * @param repeats the number of cache hits
 * @param finished whether nothing more can be removed; false if time ran out
 * @param steady whether three more runs left equal traces
 */
public record ShrinkResult(
    ScenarioSpec scenario,
    Failure failure,
    ScenarioSize before,
    ScenarioSize after,
    int runs,
    int repeats,
    boolean finished,
    boolean steady) {}
