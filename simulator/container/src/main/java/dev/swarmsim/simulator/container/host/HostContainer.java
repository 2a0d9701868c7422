package dev.swarmsim.simulator.container.host;

import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.LogEntry;
import dev.swarmsim.simulator.engine.LogLine;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A task container or standalone container, as the target of commands such as {@code docker stop}.
 */
public sealed interface HostContainer permits StandaloneContainer, TaskContainer {
  /** Returns the container's current state. */
  Container container();

  /** Returns the container's lifecycle. */
  ContainerLifecycle lifecycle();

  /** Stops the container, killing it after the grace period; completes with the exit code. */
  CompletableFuture<Integer> stop(long graceNanos);

  /** Kills the container. */
  void kill();

  /** Returns the container's output, oldest line first. */
  List<LogEntry> logEntries();

  /** Returns the lines of {@link #logEntries}. */
  default List<LogLine> logs() {
    return logEntries().stream().map(LogEntry::line).toList();
  }
}
