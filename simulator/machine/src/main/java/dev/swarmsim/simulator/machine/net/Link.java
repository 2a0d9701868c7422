package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.simulator.base.time.MeanDuration;
import dev.swarmsim.simulator.base.time.RandomStreams;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** One direction between two hosts: its delay, partition state and traffic counters. */
final class Link {

  /**
   * Raft elects a leader only if a round trip is much shorter than the election timeout (Raft
   * §5.6). etcd's is 1 s, which two messages with this delay use up.
   */
  private static final long LONG_DELAY_NANOS = 500_000_000;

  /** TCP's minimum retransmission timeout, 200 ms. */
  private static final long RETRANSMIT_NANOS = 200_000_000;

  final String from;
  final String to;
  private final RandomGenerator delays;

  // Created on first use: most links never need them.
  private RandomGenerator retransmits;
  private RandomGenerator cuts;
  private RandomGenerator extraDelays;

  private LinkDelay delay;
  private Optional<LinkDelay> extraDelay = Optional.empty();
  private double slowness = 1.0;

  /** The mean of its delays; -1 until it is needed, and after a change. */
  private long meanNanos = -1;

  /** Whether messages are held up: it is cut, filtered or both. */
  boolean blocked;

  boolean cut;
  boolean filtered;

  /** Whether connection attempts are rejected. */
  boolean rejecting;

  /**
   * When a fault last rejected an attempt, or delayed a message by {@link #LONG_DELAY_NANOS}; -1 if
   * never.
   */
  long obstructedNanos = -1;

  private final RandomStreams streams;

  /** Created on first use. */
  private DatagramFaultState datagrams;

  /** When it was last blocked or healed. */
  long changedAtNanos;

  long delivered;
  long stalled;
  long lost;
  long silent;
  long rejected;
  long resets;
  long delayed;

  Link(RandomStreams streams, String from, String to, LinkDelay delay) {
    this.streams = streams;
    this.delay = delay;
    this.from = from;
    this.to = to;
    this.delays = streams.stream("delay", from, to);
  }

  void delay(LinkDelay changed) {
    delay = changed;
    meanNanos = -1;
  }

  void extraDelay(Optional<LinkDelay> changed) {
    extraDelay = changed;
    meanNanos = -1;
    if (changed.isPresent()) {
      extraDelays = orNew(extraDelays, "extra-delay");
    }
  }

  void slowness(double factor) {
    slowness = factor;
    meanNanos = -1;
  }

  DatagramFaultState datagrams() {
    if (datagrams == null) {
      datagrams = new DatagramFaultState(streams, from, to);
    }
    return datagrams;
  }

  long drawDelay(long nowNanos) {
    long extra = drawExtra(extraDelays);
    if (extra >= LONG_DELAY_NANOS) {
      obstructedNanos = nowNanos;
    }
    if (extra > 0) {
      delayed++;
    }
    return (long) (delay.draw(delays) * slowness) + extra;
  }

  long sampleDelay(RandomGenerator random) {
    long usual = (long) (delay.draw(random) * slowness);
    long extra = drawExtra(random);
    if (extra > 0) {
      delayed++;
    }
    return usual + extra;
  }

  long meanNanos() {
    if (meanNanos < 0) {
      meanNanos =
          MeanDuration.of(random -> (long) (delay.draw(random) * slowness) + drawExtra(random));
    }
    return meanNanos;
  }

  private long drawExtra(RandomGenerator random) {
    return extraDelay.isPresent() ? extraDelay.get().draw(random) : 0;
  }

  /** Draws the time from healing the link to retransmitting stalled bytes. */
  long drawRetransmit() {
    retransmits = orNew(retransmits, "retransmit");
    return (long) (retransmits.nextDouble() * RETRANSMIT_NANOS);
  }

  /** Draws the offset at which to split a buffer, from 1 to {@code bytes - 1}. */
  int drawCut(int bytes) {
    cuts = orNew(cuts, "cut");
    return 1 + (int) (cuts.nextDouble() * (bytes - 1));
  }

  private RandomGenerator orNew(RandomGenerator stream, String purpose) {
    return stream == null ? streams.stream(purpose, from, to) : stream;
  }

  NetCounters counters() {
    return new NetCounters(delivered, stalled, lost, silent, rejected, resets, delayed);
  }
}
