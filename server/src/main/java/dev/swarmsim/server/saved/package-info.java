/**
 * Saves a session as a scenario. Start at {@link dev.swarmsim.server.saved.SessionScenario}.
 *
 * <p>The session is replayed, and a {@code StageHistory} observes it. {@code SessionSteps} turns
 * its commands and faults into steps, and {@code SeenExpectations} what followed into expectations.
 * A {@code ScenarioTrial} then runs the result and compares it with the session, so that a
 * difference is reported and not assumed away. {@code RepeatedValues} hides each private value in
 * its other places too.
 *
 * <p>{@code SecretFreeScenario} does the like for the scenario of a failed run or test.
 */
package dev.swarmsim.server.saved;
