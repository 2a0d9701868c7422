/**
 * {@code docker compose}, as Compose 5.5 behaves without a terminal. Start at {@link
 * dev.swarmsim.simulator.docker.compose.ComposeCommand}. {@link
 * dev.swarmsim.simulator.stack.ProjectLoader} reads the files, and other docker commands create the
 * objects. Internal: not a supported API.
 */
package dev.swarmsim.simulator.docker.compose;
