/**
 * The commands under "Debug" in the help: {@code replay}, {@code shrink}, {@code cause}, {@code
 * inspect}, {@code step} and {@code report}. Internal: not a supported API.
 */
package dev.swarmsim.cli.debug;
