/**
 * The {@code docker container} commands and their short forms, such as {@code run} and {@code ps},
 * listed in {@code ContainerCommands}.
 *
 * <p>They act on the containers of one node. {@code StandaloneOptions} builds the request body of
 * {@code run} and {@code create}. Copying and exporting files are not simulated.
 */
package dev.swarmsim.simulator.docker.container;
