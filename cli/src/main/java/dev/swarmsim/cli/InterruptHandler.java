package dev.swarmsim.cli;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Ctrl-C handler. The program gets ten seconds to finish its current work; then the JVM exits with
 * code 130.
 */
final class InterruptHandler {
  private static final long TIMEOUT_SECONDS = 10;

  private final AtomicBoolean pressed = new AtomicBoolean();
  private final CountDownLatch finished = new CountDownLatch(1);

  /** Installs the shutdown hook. */
  static InterruptHandler install() {
    var interrupt = new InterruptHandler();
    Runtime.getRuntime().addShutdownHook(new Thread(interrupt::shutDown, "interrupt"));
    return interrupt;
  }

  boolean pressed() {
    return pressed.get();
  }

  /** Marks the program as finished, so that the shutdown hook does not wait. */
  void finished() {
    finished.countDown();
  }

  /** Runs on every JVM shutdown; a shutdown before {@link #finished} means Ctrl-C. */
  private void shutDown() {
    if (finished.getCount() == 0) {
      return;
    }
    pressed.set(true);
    try {
      boolean inTime = finished.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      if (!inTime) {
        System.err.println("interrupted; timed out waiting for the current run");
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
