/**
 * Keeps trace hashes stable when the simulator's messages are reworded. Start at {@link
 * dev.swarmsim.simulator.wording.Phrase}. Docker's own messages never change and are not listed
 * here. Internal: not a supported API.
 */
package dev.swarmsim.simulator.wording;
