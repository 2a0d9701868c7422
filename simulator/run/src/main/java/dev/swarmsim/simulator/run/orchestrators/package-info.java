/** The table of orchestrators, from which all other code gets a plug-in, a parser or a stage. */
package dev.swarmsim.simulator.run.orchestrators;
