package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.SeedRange;

/** A scenario with the seeds that a campaign runs it with, once each. */
public record SeededScenario(Scenario scenario, SeedRange seeds) {}
