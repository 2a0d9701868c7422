/**
 * The interactive shell of {@code swarmsim step}. {@link dev.swarmsim.cli.debug.step.StepShell}
 * parses commands and prints events; the simulator's runner module moves through the run. Internal:
 * not a supported API.
 */
package dev.swarmsim.cli.debug.step;
