package dev.swarmsim.server.classroom;

import java.net.InetAddress;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Limits how fast each address can try join codes. Thread-safe. */
final class JoinAttempts {
  /** Enough for the typos of a class that shares the address of a proxy. */
  private static final int BURST = 60;

  private static final int PER_SECOND = 1;
  private static final int MAX_ADDRESSES = 10_000;

  /** A machine can choose the other bytes of its IPv6 address. */
  private static final int PREFIX_BYTES = 8;

  private final LongSupplier clock;

  /** By address, the least recently used first. */
  private final SequencedMap<String, TokenBucket> buckets = new LinkedHashMap<>();

  JoinAttempts(LongSupplier clock) {
    this.clock = clock;
  }

  /**
   * Runs an attempt, which counts unless it succeeds.
   *
   * @throws ClassroomException with status 429 after too many failures, even for the right code
   */
  synchronized Seat attempt(InetAddress client, Supplier<Seat> join) {
    byte[] address = client.getAddress();
    String key = HexFormat.of().formatHex(address, 0, Math.min(address.length, PREFIX_BYTES));
    TokenBucket bucket =
        buckets.computeIfAbsent(key, _ -> new TokenBucket(BURST, PER_SECOND, clock));
    buckets.putLast(key, bucket);
    if (buckets.size() > MAX_ADDRESSES) {
      buckets.pollFirstEntry();
    }
    if (!bucket.take(1)) {
      throw new ClassroomException(429, "Too many failed attempts to join. Wait a few seconds.");
    }
    Seat seat = join.get();
    bucket.refund(1);
    return seat;
  }
}
