package org.teavm.classlib.java.util.concurrent;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A future for one thread, without timeouts.
 *
 * <p>Traces depend on the order of callbacks, which is the JDK's: those of the future that a caller
 * completes run newest first, and those of its dependents oldest first, depth first.
 */
public class TCompletableFuture<T> implements TCompletionStage<T>, TFuture<T> {
  /** An action that may complete a dependent future. */
  private record Dependency(TCompletableFuture<?> dependent, Runnable action) {
    void run() {
      try {
        if (!dependent.done) {
          action.run();
        }
      } catch (Throwable thrown) {
        dependent.inherit(null, thrown);
      }
    }
  }

  private final List<Dependency> waiting = new ArrayList<>(0);
  private boolean done;
  private T value;
  private Throwable failure;

  public static <U> TCompletableFuture<U> completedFuture(U value) {
    var future = new TCompletableFuture<U>();
    future.complete(value);
    return future;
  }

  public static <U> TCompletableFuture<U> failedFuture(Throwable failure) {
    var future = new TCompletableFuture<U>();
    future.completeExceptionally(failure);
    return future;
  }

  public static <U> TCompletableFuture<U> supplyAsync(Supplier<U> supplier, Executor executor) {
    return completedFuture(supplier).thenApplyAsync(Supplier::get, executor);
  }

  /** Combines the futures in a balanced tree, whose shape affects the order of callbacks. */
  public static TCompletableFuture<Void> allOf(TCompletableFuture<?>... futures) {
    int count = futures.length;
    if (count == 0) {
      return completedFuture(null);
    }
    int half = (count + 1) / 2;
    var left = count <= 2 ? futures[0] : allOf(Arrays.copyOf(futures, half));
    var right = count <= 3 ? futures[count - 1] : allOf(Arrays.copyOfRange(futures, half, count));
    return left.thenCombine(right, (_, _) -> null);
  }

  public boolean complete(T result) {
    return finish(result, null);
  }

  public boolean completeExceptionally(Throwable thrown) {
    return finish(null, Objects.requireNonNull(thrown));
  }

  @Override
  public boolean cancel(boolean interrupt) {
    return finish(null, done ? null : new CancellationException()) || isCancelled();
  }

  public boolean isDone() {
    return done;
  }

  public boolean isCancelled() {
    return failure instanceof CancellationException;
  }

  public boolean isCompletedExceptionally() {
    return failure != null;
  }

  public Throwable exceptionNow() {
    if (failure == null || isCancelled()) {
      throw new IllegalStateException("the future has not failed");
    }
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  public T getNow(T otherwise) {
    return done ? join() : otherwise;
  }

  public T join() {
    if (!done) {
      throw new IllegalStateException("cannot wait for a future: a browser has only one thread");
    }
    if (failure != null) {
      throw failure instanceof CancellationException cancelled ? cancelled : wrapped(failure);
    }
    return value;
  }

  @Override
  public TCompletableFuture<T> toCompletableFuture() {
    return this;
  }

  public <U> TCompletableFuture<U> thenApply(Function<T, U> function) {
    return onSuccess(next -> next.set(function.apply(value), null));
  }

  public <U> TCompletableFuture<U> thenApplyAsync(Function<T, U> function, Executor executor) {
    boolean waits = !done;
    return onSuccess(next ->
        executor.execute(() -> {
          new Dependency(next, () -> next.set(function.apply(value), null)).run();
          if (waits) {
            runCallbacks();
          }
          next.runCallbacks();
        }));
  }

  public TCompletableFuture<Void> thenAccept(Consumer<T> action) {
    return thenRun(() -> action.accept(value));
  }

  public TCompletableFuture<Void> thenRun(Runnable action) {
    return onSuccess(next -> {
      action.run();
      next.set(null, null);
    });
  }

  public <U> TCompletableFuture<U> thenCompose(Function<T, TCompletionStage<U>> function) {
    return onSuccess(next -> next.follow(function.apply(value)));
  }

  public <U> TCompletableFuture<U> handle(BiFunction<T, Throwable, U> function) {
    return onDone(next -> next.set(function.apply(value, failure), null));
  }

  public TCompletableFuture<T> exceptionally(Function<Throwable, T> function) {
    return handle((result, thrown) -> thrown == null ? result : function.apply(thrown));
  }

  public TCompletableFuture<T> exceptionallyCompose(
      Function<Throwable, TCompletionStage<T>> function) {
    return onDone(next -> next.follow(failure == null ? this : function.apply(failure)));
  }

  public TCompletableFuture<T> whenComplete(BiConsumer<T, Throwable> action) {
    return onDone(next -> {
      try {
        action.accept(value, failure);
      } catch (Throwable thrown) {
        if (failure == null) {
          throw thrown;
        } else if (!failure.equals(thrown)) {
          failure.addSuppressed(thrown);
        }
      }
      next.inherit(value, failure);
    });
  }

  public <U, V> TCompletableFuture<V> thenCombine(
      TCompletionStage<U> stage, BiFunction<T, U, V> function) {
    TCompletableFuture<U> other = stage.toCompletableFuture();
    var next = new TCompletableFuture<V>();
    var started = new AtomicBoolean();
    Runnable combine =
        () -> {
          if (done && other.done && !started.getAndSet(true)) {
            Throwable thrown = failure != null ? failure : other.failure;
            next.inherit(thrown == null ? function.apply(value, other.value) : null, thrown);
          }
        };
    register(next, combine);
    other.register(next, combine);
    return next;
  }

  private <U> TCompletableFuture<U> onSuccess(Consumer<TCompletableFuture<U>> action) {
    return onDone(next -> {
      if (failure == null) {
        action.accept(next);
      } else {
        next.inherit(null, failure);
      }
    });
  }

  private <U> TCompletableFuture<U> onDone(Consumer<TCompletableFuture<U>> action) {
    var next = new TCompletableFuture<U>();
    register(next, () -> action.accept(next));
    return next;
  }

  private void follow(TCompletionStage<T> stage) {
    TCompletableFuture<T> source = stage.toCompletableFuture();
    source.register(this, () -> inherit(source.value, source.failure));
  }

  private void register(TCompletableFuture<?> dependent, Runnable action) {
    var dependency = new Dependency(dependent, action);
    if (done) {
      dependency.run();
    } else {
      waiting.add(dependency);
    }
  }

  private boolean finish(T result, Throwable thrown) {
    boolean first = !done;
    set(result, thrown);
    runCallbacks();
    return first;
  }

  private void runCallbacks() {
    while (!waiting.isEmpty()) {
      Dependency dependency = waiting.removeLast();
      dependency.run();
      TCompletableFuture<?> next = dependency.dependent();
      // A dependent's callbacks move here, so that a long chain needs no deep stack.
      for (int left = next.done ? next.waiting.size() : 0; left > 0; left--) {
        waiting.add(next.waiting.removeLast());
      }
    }
  }

  private void inherit(T result, Throwable thrown) {
    set(result, thrown == null ? null : wrapped(thrown));
  }

  private void set(T result, Throwable thrown) {
    if (!done) {
      done = true;
      value = result;
      failure = thrown;
    }
  }

  private static CompletionException wrapped(Throwable thrown) {
    return thrown instanceof CompletionException same ? same : new CompletionException(thrown);
  }
}
