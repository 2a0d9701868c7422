package dev.swarmsim.simulator.record;

/** Thrown when a trace file is invalid. */
public final class TraceException extends Exception {
  private static final long serialVersionUID = 1L;

  /**
   * @param line line number, from 1
   * @param message what is wrong
   */
  TraceException(long line, String message) {
    super("line " + line + ": " + message);
  }
}
