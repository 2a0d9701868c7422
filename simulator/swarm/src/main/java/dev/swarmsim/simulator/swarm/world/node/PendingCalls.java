package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.simulator.machine.SimProcess;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Correlates a daemon's outgoing requests with their replies by id, and times them out. Ids count
 * up from the daemon's start time, so a late reply to the previous process matches no request.
 *
 * @param <T> the reply type
 */
public final class PendingCalls<T> {
  private final SimProcess process;
  private final Map<Long, CompletableFuture<T>> waiting = new HashMap<>();
  private long last;

  public PendingCalls(SimProcess process) {
    this.process = process;
    this.last = process.nowNanos();
  }

  /**
   * Registers a call.
   *
   * @param timeoutNanos how long to wait for the reply
   * @param timeoutError supplies the error for a timeout
   * @return the call's id, for {@link #future}
   */
  public long open(long timeoutNanos, Supplier<RuntimeException> timeoutError) {
    long number = ++last;
    var future = new CompletableFuture<T>();
    waiting.put(number, future);
    process.after(
        timeoutNanos,
        () -> {
          if (waiting.remove(number) != null) {
            future.completeExceptionally(timeoutError.get());
          }
        });
    return number;
  }

  /** Returns the future of a pending call, or null if the call has ended. */
  public CompletableFuture<T> future(long number) {
    return waiting.get(number);
  }

  /** Completes a call; a reply to a call that has ended is dropped. */
  public void reply(long number, T reply) {
    CompletableFuture<T> future = waiting.remove(number);
    if (future != null) {
      future.complete(reply);
    }
  }

  /** Fails a call if it is still pending. */
  public void fail(long number, RuntimeException reason) {
    CompletableFuture<T> future = waiting.remove(number);
    if (future != null) {
      future.completeExceptionally(reason);
    }
  }
}
