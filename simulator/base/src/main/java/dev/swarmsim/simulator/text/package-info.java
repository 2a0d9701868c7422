/**
 * Text utilities: durations, sizes, natural sort order, spelling suggestions, and the rules that
 * recognize secrets. The classes are independent of YAML and of the scenario model. Internal: not a
 * supported API.
 */
package dev.swarmsim.simulator.text;
