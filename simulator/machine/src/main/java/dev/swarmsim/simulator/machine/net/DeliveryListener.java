package dev.swarmsim.simulator.machine.net;

/** Callback for every delivery on the network. */
@FunctionalInterface
public interface DeliveryListener {
  /**
   * Called when a flush reaches a host.
   *
   * @param bytes its length; 0 on the direct wire
   */
  void delivered(long timeNanos, String from, String to, int bytes);
}
