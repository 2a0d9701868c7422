package dev.swarmsim.costs;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints all stacks and ends the JVM if no test starts or ends for {@code SWARMSIM_HANG_SECONDS}.
 * Without that variable there is no limit. JUnit's own timeout only interrupts, which ends neither
 * a loop nor a {@code join}.
 */
public final class HungTests implements TestExecutionListener {
  private static final String LIMIT_SECONDS = System.getenv("SWARMSIM_HANG_SECONDS");

  private CompletableFuture<Void> timer = new CompletableFuture<>();

  @Override
  public void executionStarted(TestIdentifier test) {
    restartTimer("in " + test.getUniqueId());
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    restartTimer("after " + test.getUniqueId());
  }

  @Override
  public synchronized void testPlanExecutionFinished(TestPlan plan) {
    timer.cancel(false);
  }

  private synchronized void restartTimer(String position) {
    if (LIMIT_SECONDS == null) {
      return;
    }
    timer.cancel(false);
    timer = new CompletableFuture<>();
    var _ =
        timer
            .completeOnTimeout(null, Long.parseLong(LIMIT_SECONDS), TimeUnit.SECONDS)
            .thenRun(() -> halt(position));
  }

  private static void halt(String position) {
    // Surefire buffers System.err, and a test may have replaced it.
    var err =
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
    err.println("[ERROR] no progress for " + LIMIT_SECONDS + " s " + position);
    for (var stack : Thread.getAllStackTraces().entrySet()) {
      err.println("thread " + stack.getKey().getName());
      for (StackTraceElement frame : stack.getValue()) {
        err.println("\tat " + frame);
      }
    }
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    Runtime.getRuntime().halt(1);
  }
}
