package dev.swarmsim.simulator.machine.net;

class DirectWiresTest extends WiresContract {
  @Override
  Wires wires(SimNetwork network) {
    return TestHosts.direct(network);
  }
}
