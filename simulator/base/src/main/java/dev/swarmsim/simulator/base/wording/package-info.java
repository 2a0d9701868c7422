/**
 * Keeps trace hashes stable when the simulator's messages are reworded. Start at {@link
 * dev.swarmsim.simulator.base.wording.Phrase}. Docker's own messages never change and are not
 * listed here. A {@link dev.swarmsim.simulator.base.wording.Gap} is the value for what is not
 * simulated, and a {@link dev.swarmsim.simulator.base.wording.NameTable} tells it from a typo.
 */
package dev.swarmsim.simulator.base.wording;
