/**
 * The table of orchestrators, from which all other code gets a plug-in, a parser or a stage.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.orchestrators;
