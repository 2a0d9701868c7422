/**
 * The interactive shell of {@code swarmsim step}. {@link dev.swarmsim.cli.debug.step.StepShell}
 * parses commands and prints events; the simulator's runner module moves through the run.
 */
package dev.swarmsim.cli.debug.step;
