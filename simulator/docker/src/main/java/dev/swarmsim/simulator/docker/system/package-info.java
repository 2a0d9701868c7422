/**
 * Commands about a node as a whole, listed in {@code SystemCommands}: {@code info}, {@code
 * version}, {@code events}, {@code inspect}, {@code system df}, {@code system prune} and the
 * read-only {@code plugin} commands.
 *
 * <p>Plugins come from the scenario; commands cannot install them.
 */
package dev.swarmsim.simulator.docker.system;
