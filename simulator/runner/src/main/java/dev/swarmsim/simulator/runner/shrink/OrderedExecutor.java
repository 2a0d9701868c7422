package dev.swarmsim.simulator.runner.shrink;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * Runs tasks concurrently and returns their results in submission order, so that the outcome does
 * not depend on thread count or timing.
 */
public final class OrderedExecutor {
  private static final long POLL_MILLIS = 100;

  private final ExecutorService pool;
  private final int jobs;
  private final ShrinkDeadline limit;

  /**
   * @param pool runs the tasks
   * @param jobs the maximum number of concurrent tasks, 1 or more
   * @param limit when to stop starting and awaiting tasks
   */
  public OrderedExecutor(ExecutorService pool, int jobs, ShrinkDeadline limit) {
    this.pool = pool;
    this.jobs = jobs;
    this.limit = limit;
  }

  /** Returns whether the deadline has passed or cancellation was requested. */
  public boolean timedOut() {
    return limit.reached();
  }

  /**
   * Runs tasks until a result matches.
   *
   * @return the results in order, up to the first match or the last that finished in time
   */
  public <T> List<T> until(List<Callable<T>> tasks, Predicate<T> matches) {
    var results = new ArrayList<T>();
    var running = new ArrayDeque<Future<T>>();
    Iterator<Callable<T>> next = tasks.iterator();
    while ((next.hasNext() || !running.isEmpty()) && !timedOut()) {
      while (next.hasNext() && running.size() < jobs) {
        running.add(pool.submit(next.next()));
      }
      Optional<T> result = result(running.remove());
      if (result.isEmpty()) {
        break;
      }
      results.add(result.get());
      if (matches.test(result.get())) {
        break;
      }
    }
    running.forEach(late -> late.cancel(false));
    return List.copyOf(results);
  }

  /** Waits for a result; empty if time runs out first. */
  private <T> Optional<T> result(Future<T> running) {
    while (true) {
      try {
        return Optional.of(running.get(POLL_MILLIS, TimeUnit.MILLISECONDS));
      } catch (TimeoutException notYet) {
        if (timedOut()) {
          running.cancel(false);
          return Optional.empty();
        }
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
        return Optional.empty();
      } catch (ExecutionException error) {
        if (error.getCause() instanceof RuntimeException ours) {
          throw ours;
        }
        throw new IllegalStateException(error.getCause());
      }
    }
  }
}
