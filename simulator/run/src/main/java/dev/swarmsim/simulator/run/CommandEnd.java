package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;

/**
 * A command of a step that has exited.
 *
 * @param startNanos when it was started, in virtual nanoseconds
 * @param program the name of its client, such as {@code docker}
 * @param arguments the rest of its line, with passwords hidden
 * @param output standard output, then standard error
 */
public record CommandEnd(
    long startNanos,
    long endNanos,
    String node,
    String program,
    String arguments,
    int exitCode,
    String output) {
  /** Returns the whole line, as it would be typed. */
  public String line() {
    return program.equals(ScenarioCatalogue.SHELL) ? arguments : program + " " + arguments;
  }
}
