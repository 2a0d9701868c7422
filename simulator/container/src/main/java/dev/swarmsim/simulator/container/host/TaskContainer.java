package dev.swarmsim.simulator.container.host;

import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.LogEntry;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The container of a task. If a user stops or kills it, the agent sees an ordinary exit. */
public record TaskContainer(ContainerLifecycle lifecycle) implements HostContainer {
  @Override
  public Container container() {
    return lifecycle.container().orElseThrow();
  }

  @Override
  public CompletableFuture<Integer> stop(long graceNanos) {
    CompletableFuture<Integer> ended = lifecycle.nextEnd();
    lifecycle.stopByUser(graceNanos);
    return ended;
  }

  @Override
  public void kill() {
    lifecycle.kill(ContainerLifecycle.KILLED);
  }

  @Override
  public List<LogEntry> logEntries() {
    return lifecycle.logEntries();
  }
}
