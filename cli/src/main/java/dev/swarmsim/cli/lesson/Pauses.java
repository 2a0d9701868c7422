package dev.swarmsim.cli.lesson;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Waits for Enter between the steps of an interactive lesson. */
public final class Pauses {
  private static final long POLL_MILLIS = 50;

  private final BufferedReader input;
  private final BooleanSupplier interrupted;
  private final Consumer<String> lines;
  private boolean enabled;

  /**
   * @param enabled whether to wait at all
   * @param input standard input; end of input skips all further pauses
   * @param interrupted whether Ctrl-C was pressed; polled while waiting
   * @param lines receives the prompt
   */
  public Pauses(
      boolean enabled, Reader input, BooleanSupplier interrupted, Consumer<String> lines) {
    this.enabled = enabled;
    this.input = new BufferedReader(input);
    this.interrupted = interrupted;
    this.lines = lines;
  }

  /**
   * Waits for Enter if pauses are enabled.
   *
   * @return whether to continue; false after Ctrl-C
   */
  boolean await() {
    if (enabled && !interrupted.getAsBoolean()) {
      lines.accept("-- Enter goes on, ctrl-C ends --");
      enabled = enterPressed();
    }
    return !interrupted.getAsBoolean();
  }

  /** Returns whether a line was typed; false at the end of the input and after Ctrl-C. */
  private boolean enterPressed() {
    // The read is not interruptible, so it runs on another thread while this one polls for Ctrl-C.
    CompletableFuture<Boolean> typed = CompletableFuture.supplyAsync(this::readLine);
    try {
      while (!typed.isDone() && !interrupted.getAsBoolean()) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    return typed.isDone() && typed.join();
  }

  private boolean readLine() {
    try {
      return input.readLine() != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
