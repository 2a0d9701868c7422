package dev.swarmsim.simulator.run;

/**
 * One line of a run's log.
 *
 * @param timeNanos when, in virtual nanoseconds
 * @param kind its category
 * @param node which node it is about; empty for none
 * @param text the line, without time and node
 */
public record RunLogLine(long timeNanos, Kind kind, String node, String text) {

  /** Categories of log lines. Later releases add some, so a switch needs a default. */
  public enum Kind {
    /** A fault that a step caused, or its end. */
    FAULT,
    /** A docker command as it was typed. */
    COMMAND,
    /** A slow docker command, repeated above its output. */
    LATE,
    /** A line that a docker command printed. */
    OUTPUT,
    /** Elections, leaders, terms. */
    RAFT,
    /** A node's state in the swarm. */
    NODE,
    /** Tasks that start, end and move. */
    TASK,
    /** A check that failed or was met. */
    CHECK
  }
}
