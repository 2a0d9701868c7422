/**
 * The texts of {@code kubectl describe}, after kubectl's {@code pkg/describe}. They send no
 * requests.
 *
 * <p>Start at {@code Describers}, the table of kinds.
 */
package dev.swarmsim.simulator.kubectl.describe;
