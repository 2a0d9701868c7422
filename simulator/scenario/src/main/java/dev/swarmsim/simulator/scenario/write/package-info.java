/**
 * Writes scenarios and steps as YAML that the package {@code read} accepts.
 *
 * <p>Start at {@code ScenarioWriter}, which calls one writer for each section and omits defaults.
 * {@code TypedStep} writes the step for the plain words that a person types, such as {@code crash
 * m2 m3}.
 */
package dev.swarmsim.simulator.scenario.write;
