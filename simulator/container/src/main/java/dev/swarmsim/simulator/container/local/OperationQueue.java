package dev.swarmsim.simulator.container.local;

import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineLostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Runs Engine operations on the daemon's event loop. They wait while the daemon is paused and fail
 * when it exits.
 */
public final class OperationQueue {
  private final EngineHost host;
  private final List<CompletableFuture<?>> open = new ArrayList<>();
  private boolean closed;

  public OperationQueue(EngineHost host) {
    this.host = host;
  }

  /**
   * Submits an asynchronous operation, which may throw an {@link EngineException}. The result fails
   * if the daemon has exited or exits before the operation completes.
   */
  public <T> CompletableFuture<T> submitAsync(Supplier<CompletableFuture<T>> operation) {
    if (closed) {
      return CompletableFuture.failedFuture(new EngineLostException(host.hostname()));
    }
    var done = new CompletableFuture<T>();
    open.removeIf(CompletableFuture::isDone);
    open.add(done);
    host.run(() -> pass(invoke(operation), done));
    return done;
  }

  /** Submits an operation that takes no virtual time. */
  <T> CompletableFuture<T> submit(Supplier<T> operation) {
    return submitAsync(() -> CompletableFuture.completedFuture(operation.get()));
  }

  private static <T> CompletableFuture<T> invoke(Supplier<CompletableFuture<T>> operation) {
    try {
      return operation.get();
    } catch (EngineException rejected) {
      return CompletableFuture.failedFuture(rejected);
    }
  }

  private static <T> void pass(CompletableFuture<T> from, CompletableFuture<T> to) {
    var _ =
        from.whenComplete((result, failure) -> {
          if (failure == null) {
            to.complete(result);
          } else {
            to.completeExceptionally(failure);
          }
        });
  }

  /** Returns whether the daemon has exited. */
  public boolean isClosed() {
    return closed;
  }

  /** Fails all pending operations and rejects new ones. */
  public void close() {
    closed = true;
    List<CompletableFuture<?>> waiting = List.copyOf(open);
    open.clear();
    waiting.forEach(
        future -> future.completeExceptionally(new EngineLostException(host.hostname())));
  }
}
