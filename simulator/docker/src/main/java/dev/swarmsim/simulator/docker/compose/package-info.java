/**
 * {@code docker compose}, as Compose 5.5 behaves without a terminal. Start at {@link
 * dev.swarmsim.simulator.docker.compose.ComposeCommand}. {@link
 * dev.swarmsim.simulator.docker.stackfile.ProjectLoader} reads the files, and other docker commands
 * create the objects.
 */
package dev.swarmsim.simulator.docker.compose;
