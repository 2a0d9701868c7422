package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineLostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * What a daemon is asked to do: it does it when it is its turn, so that a paused one does nothing,
 * and whoever still waits when it ends gets no answer.
 */
public final class OperationQueue {
  private final EngineHost host;
  private final List<CompletableFuture<?>> open = new ArrayList<>();
  private boolean over;

  public OperationQueue(EngineHost host) {
    this.host = host;
  }

  /**
   * Completes as the operation does, which may throw its refusal; exceptionally if the daemon ends
   * before, or has ended.
   */
  public <T> CompletableFuture<T> submitAsync(Supplier<CompletableFuture<T>> operation) {
    if (over) {
      return CompletableFuture.failedFuture(new EngineLostException(host.hostname()));
    }
    var done = new CompletableFuture<T>();
    open.removeIf(CompletableFuture::isDone);
    open.add(done);
    host.run(() -> pass(answer(operation), done));
    return done;
  }

  /** The same of an operation that takes no time. */
  <T> CompletableFuture<T> submit(Supplier<T> operation) {
    return submitAsync(() -> CompletableFuture.completedFuture(operation.get()));
  }

  private static <T> CompletableFuture<T> answer(Supplier<CompletableFuture<T>> operation) {
    try {
      return operation.get();
    } catch (EngineException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  private static <T> void pass(CompletableFuture<T> from, CompletableFuture<T> to) {
    CompletableFuture<?> unused =
        from.whenComplete(
            (result, failure) -> {
              if (failure == null) {
                to.complete(result);
              } else {
                to.completeExceptionally(failure);
              }
            });
  }

  /** Whether the daemon has ended. */
  public boolean isClosed() {
    return over;
  }

  /** The daemon ends. */
  public void close() {
    over = true;
    List<CompletableFuture<?>> waiting = List.copyOf(open);
    open.clear();
    waiting.forEach(
        future -> future.completeExceptionally(new EngineLostException(host.hostname())));
  }
}
