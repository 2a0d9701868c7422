/**
 * Runs a scenario of any orchestrator and decides its verdict. Start at {@code ScenarioRun}. {@code
 * RunLoop} executes the events, and {@code LivenessWatch} checks the end.
 *
 * <p>This package neither prints nor stores results, and uses no threads or real time.
 */
package dev.swarmsim.simulator.runner.verdict;
