package dev.swarmsim.simulator.machine.net;

/** An immutable message whose protocol tolerates loss, duplication and reordering. */
public interface DatagramMessage {
  /** Returns whether its encoding has at most so many bytes. */
  boolean fitsInto(int maxBytes);
}
