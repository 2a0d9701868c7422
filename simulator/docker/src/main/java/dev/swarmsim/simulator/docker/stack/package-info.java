/**
 * The {@code docker stack} commands, listed in {@code StackCommands}.
 *
 * <p>The daemon knows no stacks: {@code StackDeployment} creates ordinary objects with a namespace
 * label. Compose files are parsed and converted in {@code simulator.docker.stackfile}.
 */
package dev.swarmsim.simulator.docker.stack;
