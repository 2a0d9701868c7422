package dev.swarmsim.simulator.docker;

/**
 * Result of a docker command.
 *
 * @param exitCode 0 for success, 1 for an error, 125 for invalid flags
 * @param stdout standard output; each line ends with a newline
 * @param stderr standard error; each line ends with a newline
 */
public record DockerResult(int exitCode, String stdout, String stderr) {}
