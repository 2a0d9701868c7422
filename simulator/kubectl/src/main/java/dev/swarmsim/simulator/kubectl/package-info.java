/**
 * The kubectl command in-process, on virtual time, with the texts and exit codes of kubectl 1.34.
 *
 * <p>{@code KubectlCli} runs a line. {@code KubectlTable} has a row for each command, with its
 * flags; any other command or flag is rejected. A command gets a {@code KubectlRun}, finds its
 * objects through {@code ObjectSelection}, and reaches one API server through {@code
 * ApiConnection}. The cluster supplies that server as an {@code ApiEndpoint}. In the shell of a
 * machine, a run also has a {@code CommandConsole} and the {@code UserConfig} of its user.
 */
package dev.swarmsim.simulator.kubectl;
