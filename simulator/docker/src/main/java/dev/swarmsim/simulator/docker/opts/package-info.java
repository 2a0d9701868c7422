/**
 * Value syntaxes that docker's flags and compose files share: sizes, CPU counts, command lines,
 * environment files, host entries and capabilities (docker/cli, {@code opts}).
 *
 * <p>The classes are independent of each other and do no I/O. Invalid input throws {@link
 * java.lang.IllegalArgumentException} with docker's message; the caller adds the flag or key.
 */
package dev.swarmsim.simulator.docker.opts;
