package dev.swarmsim.simulator.container.tool;

import java.util.Optional;
import java.util.function.Function;

/**
 * A text filter with parsed arguments.
 *
 * @param file the input; empty for standard input
 */
public record TextFilter(Optional<String> file, Function<String, Output> function) {
  /** The standard output and exit code. */
  public record Output(String text, int status) {}
}
