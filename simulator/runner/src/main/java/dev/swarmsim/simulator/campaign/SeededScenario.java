package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.SeedRange;

/** A scenario with the seeds that a campaign runs it with, once each. */
public record SeededScenario(ScenarioSpec scenario, SeedRange seeds) {}
