/**
 * Formats values as YAML. It imports nothing of the scenario model, so the model can use it.
 *
 * <p>Start at {@code YamlScalars}, which quotes a text where that is needed. {@code FlowMap} builds
 * a mapping in braces.
 */
package dev.swarmsim.simulator.scenario.yaml.output;
