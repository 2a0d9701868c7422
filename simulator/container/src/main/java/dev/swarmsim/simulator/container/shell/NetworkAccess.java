package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.container.tool.NetworkTool;
import dev.swarmsim.simulator.container.tool.ToolStep;
import java.util.Optional;

/**
 * The results of a process's network tools. A script is evaluated many times, but each step of a
 * tool must use the network only once, and at its own time.
 */
public interface NetworkAccess {
  /** Access for a process whose network tools count as unsupported commands. */
  NetworkAccess NONE = (_, _, _) -> new NotSimulated();

  /** Returns the result of a process's step with this number, due at an absolute virtual time. */
  Result step(int index, long atNanos, NetworkTool tool);

  /** What is known about a step. */
  sealed interface Result {}

  /** The step has used the network. */
  record Performed(ToolStep step, Optional<String> assumedServer) implements Result {}

  /** The step is in the future. */
  record Pending() implements Result {}

  /** The host is outside the simulation. */
  record NotSimulated() implements Result {}
}
