/**
 * The {@code docker secret} and {@code docker config} commands, listed in {@code PayloadCommands}.
 *
 * <p>The {@code Payload} classes hold what the two groups share. The flags that attach secrets and
 * configs to a service are in {@code docker.service}.
 */
package dev.swarmsim.simulator.docker.payload;
