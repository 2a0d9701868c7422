package dev.swarmsim.raft.host;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs a member's jobs on one of its disk threads, and passes each result to its event loop. */
final class Background {
  /** A part of a job. */
  interface Stage<T> {
    T run() throws IOException;
  }

  private final HostRuntime.DiskThread thread;
  private final Executor loop;
  private final Consumer<Throwable> failed;

  /**
   * Creates a queue without jobs.
   *
   * @param loop drops its tasks once the member has stopped
   * @param failed receives the error of a job, on the loop
   */
  Background(HostRuntime.DiskThread thread, Executor loop, Consumer<Throwable> failed) {
    this.thread = thread;
    this.loop = loop;
    this.failed = failed;
  }

  /**
   * Queues a job.
   *
   * @param writes returns the stage that syncs, which returns a task for the event loop
   */
  void run(Stage<Stage<Runnable>> writes) {
    run(writes, () -> true);
  }

  /**
   * Queues a job that may become unnecessary.
   *
   * @param needed asked on the loop; if it is false, the job's result or error is ignored
   */
  void run(Stage<Stage<Runnable>> writes, BooleanSupplier needed) {
    thread.execute(() -> {
      Stage<Runnable> syncs = attempt(writes, error -> () -> () -> failed.accept(error));
      return () -> {
        Runnable result = attempt(syncs, error -> () -> failed.accept(error));
        loop.execute(() -> {
          if (needed.getAsBoolean()) {
            result.run();
          }
        });
      };
    });
  }

  /** Queues a job without a sync or a result. */
  void execute(Runnable job) {
    run(() -> {
      job.run();
      return () -> () -> {};
    });
  }

  /** Waits for the queued jobs. */
  void close() {
    thread.close();
  }

  private static <T> T attempt(Stage<T> stage, Function<Throwable, T> otherwise) {
    try {
      return stage.run();
    } catch (IOException | RuntimeException | Error e) {
      return otherwise.apply(e);
    }
  }
}
