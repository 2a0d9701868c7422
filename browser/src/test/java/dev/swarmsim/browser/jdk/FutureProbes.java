package dev.swarmsim.browser.jdk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds a random graph of futures, and records the order and the arguments of its callbacks. */
final class FutureProbes {
  private final List<CompletableFuture<Object>> roots =
      Stream.generate(CompletableFuture<Object>::new).limit(3).toList();
  private final List<CompletableFuture<?>> futures = new ArrayList<>(roots);
  private final List<String> calls = new ArrayList<>();
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  static void run(ProbeProgram p) {
    var graph = new FutureProbes();
    for (int i = 0; i < 16; i++) {
      graph.futures.add(graph.dependent(p));
    }
    for (CompletableFuture<Object> root : graph.roots) {
      p.show(
          "futures",
          root.isDone(),
          p.<Callable<?>>oneOf(
              () -> root.complete(1),
              () -> root.complete(null),
              () -> root.cancel(false),
              () -> root.completeExceptionally(new IOException())));
      graph.futures.add(graph.dependent(p));
      while (!graph.tasks.isEmpty()) {
        graph.tasks.remove().run();
      }
    }
    CompletableFuture<?> any = graph.any(p).toCompletableFuture();
    p.show(
        "futures",
        graph.calls,
        any::join,
        any::isCancelled,
        any::isCompletedExceptionally,
        () -> any.getNow(null),
        any::exceptionNow);
  }

  private CompletableFuture<?> any(ProbeProgram p) {
    return futures.get(p.below(futures.size()));
  }

  private CompletableFuture<?> dependent(ProbeProgram p) {
    CompletableFuture<?> source = any(p);
    CompletableFuture<?> other = any(p);
    CompletableFuture<Object> root = roots.get(p.below(3));
    Executor executor = p.<Executor>oneOf(tasks::add, Runnable::run);
    int id = futures.size();
    int effect = p.below(10);
    Function<Object, CompletableFuture<Object>> call =
        argument -> {
          calls.add(id + "=" + argument);
          if (effect == 0) {
            throw new IllegalStateException("in " + id);
          } else if (effect == 1) {
            root.complete(id);
          }
          return root;
        };
    Function<Object, Object> function = call.andThen(CompletableFuture::isDone);
    return switch (p.below(13)) {
      case 0 -> source.thenApply(function);
      case 1 -> source.thenAccept(value -> calls.add(id + "=" + value));
      case 2 -> source.thenRun(() -> calls.add(id + " ran"));
      case 3 -> source.thenCompose(call);
      case 4 -> source.handle((_, failure) -> function.apply(failure));
      case 5 -> source.whenComplete((_, failure) -> calls.add("" + function.apply(failure)));
      case 6 -> source.thenApply(function).exceptionally(function::apply);
      case 7 -> source.thenApply(function).exceptionallyCompose(call::apply);
      case 8 -> source.thenCombine(other, (first, second) -> function.apply(first + "+" + second));
      case 9 ->
          CompletableFuture.allOf(
              Stream.generate(() -> any(p)).limit(effect).toArray(CompletableFuture<?>[]::new));
      case 10 -> source.thenApplyAsync(function, executor);
      case 11 -> CompletableFuture.supplyAsync(() -> function.apply(id), executor);
      default ->
          effect > 3
              ? CompletableFuture.completedFuture(id)
              : CompletableFuture.failedFuture(new IOException());
    };
  }
}
