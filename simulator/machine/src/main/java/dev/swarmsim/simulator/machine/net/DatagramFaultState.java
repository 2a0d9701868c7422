package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.simulator.base.time.RandomStreams;
import java.util.random.RandomGenerator;

/**
 * Loss, duplication and reordering of datagrams on one link: injected faults combined with the
 * {@link DatagramModel}.
 */
public final class DatagramFaultState {
  /** Maximum extra delay of a reordered datagram, as a multiple of its normal delay. */
  private static final double MAX_REORDER_FACTOR = 20;

  private final RandomGenerator losses;
  private final RandomGenerator duplicates;
  private final RandomGenerator orders;
  private double loss;
  private double duplication;
  private double reordering;
  private long lastArrivalNanos;
  private long lost;
  private long duplicated;
  private long reordered;

  DatagramFaultState(RandomStreams streams, String from, String to) {
    this.losses = streams.stream("datagram-loss", from, to);
    this.duplicates = streams.stream("datagram-duplicate", from, to);
    this.orders = streams.stream("datagram-order", from, to);
  }

  /** Sets the additional probability of loss; 0 for none. */
  public void loss(double probability) {
    loss = probability;
  }

  /** Sets the additional probability of duplication; 0 for none. */
  public void duplication(double probability) {
    duplication = probability;
  }

  /** Sets the probability that a datagram is held back; 0 for none. */
  public void reordering(double probability) {
    reordering = probability;
  }

  /** Returns the number of datagrams dropped at random. */
  public long lost() {
    return lost;
  }

  /** Returns the number of duplicated datagrams. */
  public long duplicated() {
    return duplicated;
  }

  /** Returns the number of datagrams held back so that later ones overtake them. */
  public long reordered() {
    return reordered;
  }

  boolean loses(DatagramModel model) {
    boolean loses = losses.nextDouble() < either(model.loss(), loss);
    lost += loses ? 1 : 0;
    return loses;
  }

  boolean duplicates(DatagramModel model) {
    boolean doubles = duplicates.nextDouble() < either(model.duplicate(), duplication);
    duplicated += doubles ? 1 : 0;
    return doubles;
  }

  /** Returns a datagram's actual delay, given its normal delay. */
  long delayNanos(DatagramModel model, long nowNanos, long usualNanos) {
    boolean held = orders.nextDouble() < reordering;
    if (held) {
      reordered++;
      return usualNanos + (long) (usualNanos * MAX_REORDER_FACTOR * orders.nextDouble());
    }
    if (model.reorder()) {
      return usualNanos;
    }
    lastArrivalNanos = Math.max(lastArrivalNanos, nowNanos + usualNanos);
    return lastArrivalNanos - nowNanos;
  }

  private static double either(double one, double other) {
    return 1 - (1 - one) * (1 - other);
  }
}
