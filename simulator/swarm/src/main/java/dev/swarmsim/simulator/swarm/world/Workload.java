package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.simulator.container.host.TaskBehaviours;

/** The behaviour of all containers in a {@link WorldPlan}. */
public interface Workload extends TaskBehaviours {}
