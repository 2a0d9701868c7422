/**
 * Text utilities: durations, sizes, natural sort order, spelling suggestions, and the rules that
 * recognize secrets. The classes are independent of YAML and of the scenario model.
 */
package dev.swarmsim.simulator.base.text;
