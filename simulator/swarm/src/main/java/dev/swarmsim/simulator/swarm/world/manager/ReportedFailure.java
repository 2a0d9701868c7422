package dev.swarmsim.simulator.swarm.world.manager;

import java.util.concurrent.CompletionException;

/**
 * Wraps an expected error for a future, without a stack trace. {@code CompletableFuture} passes it
 * to dependent stages as it is, whereas its own wrapper records the stack.
 */
final class ReportedFailure extends CompletionException {
  private static final long serialVersionUID = 1L;

  ReportedFailure(Throwable cause) {
    super(cause);
  }

  @Override
  @SuppressWarnings("UnsynchronizedOverridesSynchronized") // It changes nothing.
  public Throwable fillInStackTrace() {
    return this;
  }
}
