/**
 * Records why the tasks and services of a swarm are as they are.
 *
 * <p>Start at {@code SwarmReasons}. From every committed transaction it derives why a task was
 * created, placed and stopped, and which task stopped an update. An explanation ends with
 * conclusions: the setting that decided, its value, and what to change. {@code PolicyDiagnosis}
 * collects them from one class per policy, such as {@code RestartDiagnosis}.
 */
package dev.swarmsim.simulator.swarm.explain;
