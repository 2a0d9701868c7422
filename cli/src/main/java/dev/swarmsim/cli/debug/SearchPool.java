package dev.swarmsim.cli.debug;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.simulator.runner.shrink.OrderedExecutor;
import dev.swarmsim.simulator.runner.shrink.ShrinkDeadline;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Thread pool that executes the runs of a search concurrently, within a wall-clock limit. */
final class SearchPool implements AutoCloseable {
  private final ExecutorService pool;
  private final OrderedExecutor workers;
  private final long beganNanos = System.nanoTime();

  /**
   * @param jobs number of threads; 0 or less for one per processor
   * @param wallNanos time limit in wall-clock nanoseconds
   */
  SearchPool(int jobs, long wallNanos, CliContext context) {
    int threads = jobs <= 0 ? Runtime.getRuntime().availableProcessors() : jobs;
    this.pool =
        Executors.newFixedThreadPool(
            threads,
            work -> {
              var thread = new Thread(work, "run");
              // After Ctrl-C or a timeout, runs in progress must not keep the JVM alive.
              thread.setDaemon(true);
              return thread;
            });
    this.workers =
        new OrderedExecutor(
            pool,
            threads,
            ShrinkDeadline.after(System::nanoTime, wallNanos, context.interrupted()));
  }

  OrderedExecutor workers() {
    return workers;
  }

  /** Returns the wall-clock seconds since the pool started. */
  double seconds() {
    return (double) (System.nanoTime() - beganNanos) / TimeUnit.SECONDS.toNanos(1);
  }

  @Override
  public void close() {
    pool.shutdownNow();
  }
}
