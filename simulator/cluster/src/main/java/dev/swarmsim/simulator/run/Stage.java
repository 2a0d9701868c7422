package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.List;

/**
 * A simulated swarm that the caller drives step by step, for lessons and tests. Single-threaded:
 * time advances only inside {@link #runTo} and {@link #docker}.
 */
public interface Stage {
  /** Returns the current virtual time, in nanoseconds since the world started. */
  long nowNanos();

  /** Advances to a virtual time, in nanoseconds since the world started. */
  void runTo(long timeNanos);

  /** Advances virtual time by a duration in nanoseconds. */
  default void runFor(long nanos) {
    runTo(nowNanos() + nanos);
  }

  /**
   * Runs a docker command on a node and advances time until it exits.
   *
   * @param line the command without the word {@code docker}
   * @param timeoutNanos timeout in virtual nanoseconds
   * @return its output; on timeout, exit code 124 and an error message
   */
  Printed docker(String node, String line, long timeoutNanos);

  /** Cuts the power of machines. */
  void crash(List<String> nodes);

  /** Starts machines that are off and daemons that are not running. */
  void restart(List<String> nodes);

  /** Returns the facts that conditions are evaluated against. */
  Facts facts();

  /** Returns the state of each node, in cluster order: managers, workers, spare machines. */
  List<NodeView> nodes();

  /**
   * Exit code and output of a docker command.
   *
   * @param exitCode docker's exit code; 124 on timeout
   */
  record Printed(int exitCode, String stdout, String stderr) {}
}
