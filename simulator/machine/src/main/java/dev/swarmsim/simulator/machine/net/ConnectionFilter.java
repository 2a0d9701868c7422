package dev.swarmsim.simulator.machine.net;

/**
 * Decides which connections lose their packets although their link is whole, as behind a firewall.
 * Such a connection does not open. An open one stalls in both directions, because no data is
 * acknowledged.
 */
public interface ConnectionFilter {
  /**
   * Returns whether the packets of a connection are dropped.
   *
   * @param from the machine that opens it, or {@link PacketFilters#OUTSIDE}
   * @param real whether packets are sent, so that a loss counts as an effect of the fault
   */
  boolean drops(String from, SimAddress to, boolean real);
}
