/**
 * Shrinking: reduces a failing scenario to what its failure needs.
 *
 * <p>Start at {@link dev.swarmsim.simulator.runner.shrink.Shrinker}. It makes the run's choices
 * concrete, lets each {@link dev.swarmsim.simulator.runner.shrink.Pass} propose smaller scenarios,
 * and keeps a candidate only if it reproduces the same {@link
 * dev.swarmsim.simulator.runner.shrink.Symptom}. A {@link
 * dev.swarmsim.simulator.runner.shrink.Trial} runs the candidates: the simulated world, or a
 * function in tests.
 *
 * <p>Shrinking removes faults, steps and machines and rounds numbers; it does not remove single
 * messages. The caller supplies the clock and the threads. Delta debugging follows Zeller and
 * Hildebrandt (IEEE Transactions on Software Engineering 28, 2002).
 */
package dev.swarmsim.simulator.runner.shrink;
