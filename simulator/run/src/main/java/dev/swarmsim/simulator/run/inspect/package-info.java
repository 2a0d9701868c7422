/**
 * The state of one node as data, for {@code inspect} and {@code step}. Start at {@code NodePage};
 * {@code PageText} and {@code PageTree} format it as text and for JSON. A {@code NodeReport} has
 * both, with what an orchestrator adds.
 */
package dev.swarmsim.simulator.run.inspect;
