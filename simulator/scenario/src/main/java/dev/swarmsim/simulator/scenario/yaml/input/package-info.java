/**
 * Parses YAML into nodes with positions, and reads values from them. It knows no section of a
 * scenario.
 *
 * <p>Start at {@code YamlTree}, which parses a text within fixed limits; {@code YamlSyntaxError}
 * rewords its errors. {@code Section} reads a mapping and {@code Scalars} a single value. All three
 * add their errors to {@code Problems}, so that one exception reports those of a whole file.
 */
package dev.swarmsim.simulator.scenario.yaml.input;
