package dev.swarmsim.simulator.machine.net;

/**
 * Connectionless delivery, like UDP: a message may be silently lost, duplicated or reordered. It is
 * dropped if the link is blocked or the destination is down.
 */
final class Datagrams {
  /** Maximum payload of UDP over IPv4. */
  static final int MAX_BYTES = 65_507;

  private final SimNetwork network;

  Datagrams(SimNetwork network) {
    this.network = network;
  }

  /**
   * Sends a datagram.
   *
   * @param arrival called on arrival; twice for a duplicated datagram
   */
  void send(Link link, DatagramModel model, Runnable arrival) {

    DatagramFaultState faults = link.datagrams();
    if (faults.loses(model)) {
      return;
    }
    travel(
        link,
        faults.delayNanos(
            model, network.queue().nowNanos(), link.drawDelay(network.queue().nowNanos())),
        arrival);
    if (faults.duplicates(model)) {
      travel(
          link,
          faults.delayNanos(
              model, network.queue().nowNanos(), link.drawDelay(network.queue().nowNanos())),
          arrival);
    }
  }

  private void travel(Link link, long delayNanos, Runnable arrival) {
    network
        .queue()
        .after(
            delayNanos,
            () -> {
              if (link.blocked || !network.isUp(link.to)) {
                link.lost++;
              } else {
                link.delivered++;
                network.notifyDelivered(link, arrival);
                arrival.run();
              }
            });
  }
}
