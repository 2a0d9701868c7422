package dev.swarmsim.simulator.container.tool;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * One step of a network tool: it waits, writes its output, and then exits or continues.
 *
 * @param files downloaded contents by path
 * @param pauseNanos time between the output and the next step
 * @param madeUp whether it has received the placeholder of a server that is not simulated
 */
public record ToolStep(
    long waitNanos,
    String stdout,
    String stderr,
    Map<String, String> files,
    int status,
    long pauseNanos,
    Optional<NetworkTool> next,
    boolean madeUp) {
  ToolStep(
      long waitNanos,
      String stdout,
      String stderr,
      Map<String, String> files,
      int status,
      long pauseNanos,
      Optional<NetworkTool> next) {
    this(waitNanos, stdout, stderr, files, status, pauseNanos, next, false);
  }

  /**
   * Time to start a process. It also keeps a loop without {@code sleep} from stopping the clock.
   */
  private static final long START_NANOS = 5_000_000;

  /** Linux gives up a connection after six retries of SYN, with doubling delays from one second. */
  static final long CONNECT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(127);

  /** Linux gives up an open connection after 15 retransmissions. */
  static final long RETRANSMIT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(924);

  /** The text of {@code ECONNREFUSED}. */
  static final String RESET = "Connection refused";

  static ToolStep exit(int status, String stdout, String stderr) {
    return new ToolStep(START_NANOS, stdout, stderr, Map.of(), status, 0, Optional.empty());
  }

  ToolStep after(long nanos) {
    return new ToolStep(waitNanos + nanos, stdout, stderr, files, status, pauseNanos, next, madeUp);
  }

  ToolStep showing(HttpReply reply) {
    return new ToolStep(
        waitNanos,
        stdout,
        stderr,
        files,
        status,
        pauseNanos,
        next,
        HttpReply.hasPlaceholder(reply.body().toStringUtf8()));
  }

  /** Adds a download before the other output. The path {@code -} is standard output. */
  ToolStep saving(String path, String text) {
    return path.equals("-")
        ? new ToolStep(waitNanos, text + stdout, stderr, files, status, pauseNanos, next)
        : new ToolStep(waitNanos, stdout, stderr, Map.of(path, text), status, pauseNanos, next);
  }
}
