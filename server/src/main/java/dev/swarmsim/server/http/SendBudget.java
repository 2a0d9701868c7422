package dev.swarmsim.server.http;

import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/**
 * Limit on the memory that many connections together hold for clients that have not read it. Beyond
 * it, the connections with the oldest unread data are closed. Thread-safe.
 */
final class SendBudget {
  /** For listeners whose clients may all be slow at once, such as the browsers of a class. */
  static final SendBudget NONE = new SendBudget(Long.MAX_VALUE);

  /** What a waiting write costs besides its data. */
  private static final int OVERHEAD_BYTES = 200;

  private final long maxBytes;
  private final SequencedSet<Hold> holds = new LinkedHashSet<>();

  /** The number of holds on each piece of data; never iterated. */
  private final IdentityHashMap<Object, Integer> holders = new IdentityHashMap<>();

  private long heldBytes;

  private final class Hold implements Runnable {
    private final Channel channel;
    private final Object data;
    private final long bytes;

    Hold(Channel channel, Object data, long bytes) {
      this.channel = channel;
      this.data = data;
      this.bytes = bytes;
    }

    @Override
    public void run() {
      release(this);
    }
  }

  SendBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * Counts data that waits for a connection. The same instance counts once, however many wait for
   * it.
   *
   * @return the action for when it is sent or dropped
   */
  Runnable hold(Channel channel, Object data, long bytes) {
    if (maxBytes == Long.MAX_VALUE) {
      return () -> {};
    }
    var hold = new Hold(channel, data, bytes);
    for (Channel slow : add(hold)) {
      var _ = slow.close();
    }
    return hold;
  }

  /** Returns the connections to close. */
  private synchronized List<Channel> add(Hold hold) {
    holds.add(hold);
    heldBytes += OVERHEAD_BYTES + (holders.merge(hold.data, 1, Integer::sum) == 1 ? hold.bytes : 0);
    var slow = new ArrayList<Channel>();
    while (heldBytes > maxBytes && holds.size() > 1) {
      slow.add(holds.getFirst().channel);
      release(holds.getFirst());
    }
    return slow;
  }

  private synchronized void release(Hold hold) {
    if (holds.remove(hold)) {
      boolean last =
          holders.compute(hold.data, (_, count) -> count == 1 ? null : count - 1) == null;
      heldBytes -= OVERHEAD_BYTES + (last ? hold.bytes : 0);
    }
  }
}
