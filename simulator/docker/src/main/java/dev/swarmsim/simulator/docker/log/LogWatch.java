package dev.swarmsim.simulator.docker.log;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/** Polls a followed log until it ends or the command is interrupted. */
public final class LogWatch {
  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final CommandContext context;
  private final LongConsumer print;
  private final BooleanSupplier over;
  private long seenNanos;

  /**
   * Starts polling.
   *
   * @param print prints the lines after a time, in virtual nanoseconds
   * @param over whether the log has ended
   */
  public LogWatch(CommandContext context, LongConsumer print, BooleanSupplier over) {
    this.context = context;
    this.print = print;
    this.over = over;
    this.seenNanos = context.clock().nowNanos();
    context.whenInterrupted(this::look);
  }

  /** Completes when the log ends; never after an interrupt. */
  public CompletableFuture<Void> end() {
    if (over.getAsBoolean()) {
      return Futures.done();
    }
    return context
        .clock()
        .sleep(PERIOD_NANOS)
        .thenCompose(_ -> {
          if (context.interrupted()) {
            return new CompletableFuture<Void>();
          }
          look();
          return end();
        });
  }

  private void look() {
    long from = seenNanos;
    seenNanos = context.clock().nowNanos();
    print.accept(from);
  }
}
