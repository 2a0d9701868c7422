package dev.swarmsim.simulator.engine;

/**
 * A line of a log.
 *
 * @param terminated false if the process exited without ending the line
 */
public record LogEntry(LogLine line, boolean terminated) {
  /** Returns the text as the process wrote it, with the line ends of a TTY if it has one. */
  public String text(boolean terminal) {
    return !terminated ? line.text() : line.text() + (terminal ? "\r\n" : "\n");
  }
}
