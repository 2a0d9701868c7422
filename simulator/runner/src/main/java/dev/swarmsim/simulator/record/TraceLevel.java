package dev.swarmsim.simulator.record;

import java.util.Locale;

/** Detail level of a recorded trace. */
public enum TraceLevel {
  /** Only checkpoint hashes: enough to find the range of events in which two runs diverge. */
  OFF,
  /** Checkpoints and the last 65,536 events, in a cheap ring buffer. */
  LAST,
  /** Every event. */
  EVENTS,
  /** Every event, annotated with log lines, Raft inputs and effects. */
  FULL;

  /** Number of events that {@link #LAST} retains. */
  public static final int RING = 65_536;

  /** Returns the name used on the command line and in trace files. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Creates a buffer for this level. */
  TraceBuffer newBuffer() {
    return switch (this) {
      case OFF -> TraceBuffer.lastOf(0);
      case LAST -> TraceBuffer.lastOf(RING);
      case EVENTS, FULL -> TraceBuffer.whole();
    };
  }
}
