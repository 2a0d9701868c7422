package dev.swarmsim.simulator.docker.progress;

/** Receives progress lines. */
@FunctionalInterface
interface ProgressPrinter {
  /**
   * Prints a line.
   *
   * @param id what it is about, e.g. {@code 2/6} or {@code verify}; empty for the whole
   */
  void print(String id, String text);
}
