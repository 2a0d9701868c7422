package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.simulator.engine.EngineException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Sequencing and error handling for futures. */
public final class Futures {
  private Futures() {}

  public static CompletableFuture<Void> done() {
    return CompletableFuture.completedFuture(null);
  }

  /**
   * Runs an action for each item in order, continuing after errors. The future then fails with
   * their messages, one per line.
   */
  public static <T> CompletableFuture<Void> forEach(
      List<T> items, Function<T, CompletableFuture<Void>> action) {
    List<String> refusals = new ArrayList<>();
    List<Throwable> failures = new ArrayList<>();
    CompletableFuture<Void> chain = done();
    for (T item : items) {
      chain =
          chain.thenCompose(_ ->
              start(action, item)
                  .exceptionally(failure -> {
                    refusals.add(refusal(failure));
                    failures.add(failure);
                    return null;
                  }));
    }
    return chain.thenAccept(_ -> {
      if (!refusals.isEmpty()) {
        throw DockerException.refusal(String.join("\n", refusals)).because(failures);
      }
    });
  }

  private static <T> CompletableFuture<Void> start(
      Function<T, CompletableFuture<Void>> action, T item) {
    return done().thenCompose(_ -> action.apply(item));
  }

  /**
   * Returns docker's message for a failure.
   *
   * @throws RuntimeException the failure itself, if it is a bug
   */
  public static String refusal(Throwable failure) {
    return switch (cause(failure)) {
      case EngineException rejected -> DockerException.DAEMON + rejected.getMessage();
      case DockerException rejected -> rejected.getMessage();
      case RuntimeException fault -> throw fault;
      case Throwable fault -> throw new CompletionException(fault);
    };
  }

  /** Calls back when a future succeeds or fails. The callback must not throw. */
  public static <T> void whenEnded(CompletableFuture<T> future, BiConsumer<T, Throwable> callback) {
    var _ = future.whenComplete(callback);
  }

  /** Unwraps the cause of a future's failure. */
  public static Throwable cause(Throwable failure) {
    Throwable inner = failure;
    while (inner instanceof CompletionException && inner.getCause() != null) {
      inner = inner.getCause();
    }
    return inner;
  }
}
