package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.scenario.NetworkModel;
import java.util.List;

/**
 * Shrink pass that switches the wire: to the direct one first, for speed, and to the default at the
 * end.
 */
final class SwitchWire implements Pass {
  private final String name;
  private final NetworkModel.Wire wire;

  private SwitchWire(String name, NetworkModel.Wire wire) {
    this.name = name;
    this.wire = wire;
  }

  static Pass quick() {
    return new SwitchWire("direct wire", NetworkModel.Wire.DIRECT);
  }

  static Pass standard() {
    return new SwitchWire("default wire", NetworkModel.standard().wire());
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public void improve(CandidateTester tester) {
    NetworkModel old = tester.best().network();
    if (old.wire() != wire) {
      tester.improve(List.of(tester.best().but().network(old.over(wire)).build()));
    }
  }
}
