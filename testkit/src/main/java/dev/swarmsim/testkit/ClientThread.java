package dev.swarmsim.testkit;

import dev.swarmsim.sweep.Program;
import dev.swarmsim.sweep.SweepException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One call of a swept lambda. Its exception takes the place of an exit code and of the output. */
final class ClientThread implements Program.Running {
  private final Thread thread;
  private volatile OptionalInt exitCode = OptionalInt.empty();
  private volatile boolean killed;
  private long cpuNanos;

  ClientThread(ClientSweep.Client client, ClientSweep.Target cluster, Consumer<String> output) {
    thread =
        Thread.ofPlatform()
            .daemon()
            .name("swarmsim-client")
            .start(() -> {
              try {
                client.run(cluster);
                exitCode = OptionalInt.of(0);
              } catch (Exception | Error failure) {
                if (!killed) {
                  output.accept(failure + "\n");
                }
                exitCode = OptionalInt.of(1);
              }
            });
  }

  @Override
  public OptionalInt exitCode() {
    return exitCode;
  }

  /** A loop that only wakes up to poll takes less than 5 ms. */
  @Override
  public boolean wasBusy() {
    long before = cpuNanos;
    cpuNanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
    return cpuNanos - before > TimeUnit.MILLISECONDS.toNanos(5);
  }

  @Override
  public void kill(Runnable disconnect) {
    killed = true;
    thread.interrupt();
    disconnect.run();
    try {
      if (!thread.join(Duration.ofSeconds(30))) {
        throw new SweepException(
            "the client has not ended 30 s after its thread was interrupted; it must return or"
                + " throw then");
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
