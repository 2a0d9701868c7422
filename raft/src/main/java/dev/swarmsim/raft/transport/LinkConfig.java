package dev.swarmsim.raft.transport;

import java.util.concurrent.TimeUnit;

/**
 * Timeouts, back-off and queue limit for peer connections.
 *
 * @param connectNanos timeout for connecting, including the handshake
 * @param answerNanos timeout after a message that requires a reply; the default is SwarmKit's send
 *     timeout
 * @param backOffMinNanos delay after the first failure; doubles with each further failure
 * @param backOffMaxNanos maximum delay after a failure
 * @param queueLimit maximum messages queued while connecting; the oldest are dropped first
 */
public record LinkConfig(
    long connectNanos,
    long answerNanos,
    long backOffMinNanos,
    long backOffMaxNanos,
    int queueLimit) {
  /**
   * Timeouts of 2 s, back-off from 100 ms to 3 s, and SwarmKit's queue of 4096 messages per peer.
   */
  public static final LinkConfig DEFAULT =
      new LinkConfig(
          TimeUnit.SECONDS.toNanos(2),
          TimeUnit.SECONDS.toNanos(2),
          TimeUnit.MILLISECONDS.toNanos(100),
          TimeUnit.SECONDS.toNanos(3),
          4096);

  public LinkConfig {
    if (connectNanos <= 0 || answerNanos <= 0 || backOffMinNanos <= 0 || queueLimit <= 0) {
      throw new IllegalArgumentException(
          "link timeouts and the queue limit must be positive: connect %d ns, reply %d ns, back-off %d ns, queue %d"
              .formatted(connectNanos, answerNanos, backOffMinNanos, queueLimit));
    }
    if (backOffMaxNanos < backOffMinNanos) {
      throw new IllegalArgumentException(
          "the longest back-off, %d ns, is shorter than the first, %d ns"
              .formatted(backOffMaxNanos, backOffMinNanos));
    }
  }
}
