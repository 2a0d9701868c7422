package dev.swarmsim.simulator.machine.net;

class NettyWiresTest extends WiresContract {
  @Override
  Wires wires(SimNetwork network) {
    return TestHosts.netty(network);
  }
}
