package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.model.Task;

/**
 * A task that is running according to a node's gossip state.
 *
 * @param hostname the machine that runs it
 */
public record KnownTask(Task task, String hostname) {}
