package dev.swarmsim.simulator.host;

import dev.swarmsim.simulator.container.Life;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.LogLine;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The container of a task. If a user stops or kills it, the agent sees an ordinary exit. */
public record TaskContainer(Life life) implements HostContainer {
  @Override
  public Container container() {
    return life.container().orElseThrow();
  }

  @Override
  public CompletableFuture<Integer> stop(long graceNanos) {
    CompletableFuture<Integer> ended = life.nextEnd();
    life.stopByHand(graceNanos);
    return ended;
  }

  @Override
  public void kill() {
    life.die(Life.KILLED);
  }

  @Override
  public List<LogLine> logs() {
    return life.logs();
  }
}
