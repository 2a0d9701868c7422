package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.scheduler.model.Task;

/**
 * A task that a node believes to run somewhere.
 *
 * @param hostname where
 */
public record KnownTask(Task task, String hostname) {}
