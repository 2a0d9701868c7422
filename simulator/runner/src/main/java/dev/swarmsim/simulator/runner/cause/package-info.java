/**
 * Finds the cause of a failure by running its scenario again.
 *
 * <p>{@link dev.swarmsim.simulator.runner.cause.FailureExplainer} finds since when a condition was
 * false, and the steps without which the run passes.
 *
 * <p>{@link dev.swarmsim.simulator.runner.cause.CauseSearch} finds the time after which the failure
 * was inevitable, regardless of later random choices. It reruns a scenario, reseeds the random
 * streams at a given time, and counts how often the same failure still occurs. Steps keep their
 * times, but random targets are drawn again. Earlier choices, such as running timers and messages
 * in flight, stay in effect.
 *
 * <p>This package has no clock, threads or output of its own; the caller supplies them.
 */
package dev.swarmsim.simulator.runner.cause;
