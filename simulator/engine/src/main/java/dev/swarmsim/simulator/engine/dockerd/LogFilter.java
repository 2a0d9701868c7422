package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.engine.LogLine;
import java.util.List;
import java.util.Optional;

/**
 * Selects log lines: first the tail, then by time.
 *
 * @param tail how many of the last lines to read; all if it is not a number
 * @param sinceNanos earliest virtual time, inclusive
 * @param untilNanos latest virtual time, inclusive
 */
public record LogFilter(String tail, Optional<Long> sinceNanos, Optional<Long> untilNanos) {
  /** Validates the tail of a service or task log, which is stricter than for a container. */
  public static void requireSwarmTail(String tail) {
    if (tail.matches("-0*[1-9]\\d*")) {
      throw DaemonErrors.unclassified("negative tail values not supported");
    }
    if (!tail.matches("all|\\d*")) {
      throw DaemonErrors.unclassified("tail value must be a positive integer or \"all\"");
    }
  }

  /** Returns the index at which the tail of a log starts. */
  public int firstIndex(List<LogLine> log) {
    return tail.matches("\\d{1,9}") ? Math.max(0, log.size() - Integer.parseInt(tail)) : 0;
  }

  /** Returns whether a line is within the time range. */
  public boolean matches(LogLine line) {
    return line.timeNanos() >= sinceNanos.orElse(Long.MIN_VALUE) && !endsBefore(line.timeNanos());
  }

  /** Returns whether the time range ends before a virtual time. */
  public boolean endsBefore(long timeNanos) {
    return timeNanos > untilNanos.orElse(Long.MAX_VALUE);
  }
}
