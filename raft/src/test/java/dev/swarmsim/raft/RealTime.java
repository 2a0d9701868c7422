package dev.swarmsim.raft;

import dev.swarmsim.raft.transport.LinkConfig;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Timeouts for tests on real threads, which neither a slow machine nor a stall reaches. */
public final class RealTime {
  /** Only ends a test that hangs. */
  public static final int TIMEOUT_SECONDS = 240;

  public static final int TIMEOUT_MILLIS = TIMEOUT_SECONDS * 1000;
  public static final Duration TIMEOUT = Duration.ofSeconds(TIMEOUT_SECONDS);

  /**
   * Links that never time out in a test. By default, a stall of 2 s closes a connection, and a sole
   * founder waits for a back-off of 3 s.
   */
  public static final LinkConfig LINKS =
      new LinkConfig(
          TimeUnit.HOURS.toNanos(1),
          TimeUnit.HOURS.toNanos(1),
          LinkConfig.DEFAULT.backOffMinNanos(),
          LinkConfig.DEFAULT.backOffMinNanos(),
          LinkConfig.DEFAULT.queueLimit());

  private RealTime() {}

  /**
   * Returns a member's parameters for a group in which only member 1 leads. It neither steps down
   * nor rejects a removal because followers are silent. They wait 1,000 election timeouts of 300
   * ms, which is longer than {@link #TIMEOUT}.
   */
  public static RaftConfig fixedLeader(MemberId id) {
    return RaftConfig.local()
        .but()
        .electionRank(id.value() == 1 ? 0 : 1000)
        .checkQuorum(false)
        .guardRemovals(false)
        .build();
  }
}
