/**
 * Simulated containers: image pull, start, health checks, logs, exec, stop and exit.
 *
 * <p>Start at {@link ContainerLifecycle}. It runs on a {@link ContainerHost} and follows the
 * scenario's {@link dev.swarmsim.simulator.scenario.Behaviour}.
 *
 * <ul>
 *   <li>{@link ContainerStartup}, {@link ImageStore}: pull, create and start, and how they fail.
 *       The checks of settings are in {@code container.settings}.
 *   <li>{@link ImageProgram}: what a container of an image runs. {@link BuildShell}: RUN
 *       instructions. {@link ContainerFiles}: files for cp and commit.
 *   <li>{@link RegistryDirectory}: which images need a push. {@link RegistryAccess} and {@link
 *       RegistryProcess}: the daemon's and the container's end of a registry request.
 *   <li>{@link ContainerExit}: stop, kill and exit. {@link PlannedExit}: when a container exits,
 *       and why running out of memory gives exit code 137.
 *   <li>{@link StopReaction}: the reaction to SIGTERM.
 *   <li>{@link ContainerHealth}, {@link HealthProbe}: health checks. {@link CheckProcess} runs one,
 *       and {@link ProgramRules} says what is assumed of it, as of every process.
 *   <li>{@link CommandModel}, {@link Logs}: what the command does and prints.
 *   <li>{@link Processes}, {@link ExecProcess}, {@link Attachment}: exec and attach. All processes
 *       share the container's files.
 *   <li>{@link SteppedProcess}: volumes and binds, on the file model in {@code container.files}.
 *   <li>{@link UnsupportedCommands}: whether a command that cannot be simulated fails or counts as
 *       a server.
 * </ul>
 *
 * <p>Each use of randomness has its own stream, named after the machine, the slot and the number of
 * earlier containers in it, so an additional container does not affect the rest.
 *
 * <p>No real process is started, and this package decides neither placement nor restarts.
 */
package dev.swarmsim.simulator.container;
