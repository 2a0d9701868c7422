/**
 * Names what swarmsim does not simulate. A {@link dev.swarmsim.simulator.base.gap.Gap} is the value
 * for that, and a {@link dev.swarmsim.simulator.base.gap.NameTable} tells it from a typo.
 */
package dev.swarmsim.simulator.base.gap;
