package dev.swarmsim.simulator.runner.shrink;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs every task immediately on the calling thread. */
public final class DirectExecutor extends AbstractExecutorService {
  /** Returns workers without a time limit. */
  public static OrderedExecutor workers() {
    return new OrderedExecutor(
        new DirectExecutor(), 1, new ShrinkDeadline(() -> 0, Long.MAX_VALUE, () -> false));
  }

  @Override
  public void execute(Runnable work) {
    work.run();
  }

  @Override
  public void shutdown() {}

  @Override
  public List<Runnable> shutdownNow() {
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return false;
  }

  @Override
  public boolean isTerminated() {
    return false;
  }

  @Override
  public boolean awaitTermination(long time, TimeUnit unit) {
    return true;
  }
}
