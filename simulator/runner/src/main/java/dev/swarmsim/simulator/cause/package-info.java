/**
 * Finds the time after which a failure was inevitable, regardless of later random choices.
 *
 * <p>Start at {@link dev.swarmsim.simulator.cause.CauseSearch}. It reruns a scenario, reseeds the
 * random streams at a given time, and counts how often the same failure still occurs. Steps keep
 * their times, but random targets are drawn again. Earlier choices, such as running timers and
 * messages in flight, stay in effect.
 *
 * <p>This package has no clock, threads or output of its own; the caller supplies them. Internal:
 * not a supported API.
 */
package dev.swarmsim.simulator.cause;
