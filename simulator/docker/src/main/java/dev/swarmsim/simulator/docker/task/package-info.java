/**
 * The task list of {@code service ps}, {@code node ps} and {@code stack ps}.
 *
 * <p>Start at {@code TasksCommand}, which reads the tasks and applies the daemon's filter; {@code
 * TaskTable} prints them. The commands themselves are in their groups.
 */
package dev.swarmsim.simulator.docker.task;
