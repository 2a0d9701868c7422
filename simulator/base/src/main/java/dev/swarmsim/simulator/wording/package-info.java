/**
 * Keeps trace hashes stable when the simulator's messages are reworded. Start at {@link
 * dev.swarmsim.simulator.wording.Phrase}. Docker's own messages never change and are not listed
 * here. A {@link dev.swarmsim.simulator.wording.Gap} is the value for what is not simulated, and a
 * {@link dev.swarmsim.simulator.wording.NameTable} tells it from a typo. Internal: not a supported
 * API.
 */
package dev.swarmsim.simulator.wording;
