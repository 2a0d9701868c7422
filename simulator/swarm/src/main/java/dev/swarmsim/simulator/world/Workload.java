package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.host.TaskBehaviours;

/** The behaviour of all containers in a {@link WorldPlan}. */
public interface Workload extends TaskBehaviours {}
