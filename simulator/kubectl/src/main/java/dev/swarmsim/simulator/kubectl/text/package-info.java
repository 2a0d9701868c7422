/**
 * The notations that kubectl reads and writes, as its Go libraries treat them: YAML, JSON, JSONPath
 * and aligned columns.
 *
 * <p>Start at {@code ManifestYaml}.
 */
package dev.swarmsim.simulator.kubectl.text;
