package dev.swarmsim.simulator.net;

/** A message whose protocol tolerates loss, duplication and reordering. */
public interface DatagramMessage {
  /** Returns whether the message is immutable and certain to fit into a datagram. */
  boolean isSmall();
}
