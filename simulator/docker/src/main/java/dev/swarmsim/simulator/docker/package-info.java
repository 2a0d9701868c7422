/**
 * The docker command, in-process and on virtual time.
 *
 * <p>Start at {@link dev.swarmsim.simulator.docker.DockerCli}. It finds the command in {@code
 * Commands}, parses its flags ({@code FlagParser}) and runs it. The commands are grouped as in
 * docker: {@code service}, {@code node}, {@code swarm}, {@code stack}, {@code compose}, {@code
 * container}, {@code image}, {@code network}, {@code volume}, {@code payload} (secrets and configs)
 * and {@code system}. They share {@code command}, {@code flag}, {@code output}, {@code log}, {@code
 * task} and {@code progress}. A new command is one class and one line in its group's list, such as
 * {@code NodeCommands}.
 *
 * <p>These packages do only what docker/cli does: parse flags, build requests and print results.
 * The daemon's rules are in {@link dev.swarmsim.simulator.engine.dockerd.Dockerd}, shared with the
 * Engine API.
 *
 * <p>Texts, tables and exit codes are those of docker 28.2 against Engine 20.10. Commands that are
 * not simulated, such as {@code buildx}, fail with a message that starts with "swarmsim does not
 * simulate", so that a gap is not taken for Docker's behaviour.
 */
package dev.swarmsim.simulator.docker;
