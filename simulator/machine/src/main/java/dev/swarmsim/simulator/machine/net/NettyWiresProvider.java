package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.raft.transport.LinkConfig;

/** Provides {@link NettyWires}. */
public final class NettyWiresProvider implements WiresProvider {
  @Override
  public ProcessWires create(SimNetwork network, LinkConfig links) {
    return new NettyWires(network, links);
  }
}
