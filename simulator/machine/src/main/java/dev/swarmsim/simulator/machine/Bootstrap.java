package dev.swarmsim.simulator.machine;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A cluster that is being formed. */
public interface Bootstrap {
  /** Completes when all nodes have joined, or fails with a {@link Failed}. */
  CompletableFuture<Void> formed();

  /** Like {@link #formed}, but also waits until every node can take work. It may send requests. */
  default CompletableFuture<Void> ready() {
    return formed();
  }

  /** Returns the virtual time that forming may take. */
  default long timeoutNanos() {
    return TimeUnit.MINUTES.toNanos(1);
  }

  /**
   * Says what is missing after this virtual time, and what to change; empty if that is no error.
   */
  default Optional<String> missingAfter(long nanos) {
    return Optional.empty();
  }

  /** The reason why a cluster did not form, and what to change. */
  final class Failed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Failed(String reason) {
      super(reason);
    }
  }
}
