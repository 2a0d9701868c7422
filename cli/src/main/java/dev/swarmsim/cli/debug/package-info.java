/**
 * The commands under "Replay and debug" in the help: {@code explain}, {@code replay}, {@code
 * shrink}, {@code cause}, {@code inspect}, {@code step} and {@code report}.
 */
package dev.swarmsim.cli.debug;
