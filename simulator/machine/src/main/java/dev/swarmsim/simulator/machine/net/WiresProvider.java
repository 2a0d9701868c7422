package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.raft.transport.LinkConfig;

/**
 * Service that creates the wires for {@code wire: netty}. The build for browsers leaves out its
 * provider, and with it all of Netty's channels. {@link DirectWires} then give the same trace.
 */
public interface WiresProvider {
  /** Creates wires with the given connection timeouts. */
  ProcessWires create(SimNetwork network, LinkConfig links);
}
