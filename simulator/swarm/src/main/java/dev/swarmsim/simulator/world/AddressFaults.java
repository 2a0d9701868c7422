package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.List;

/**
 * Changes of IP addresses, with their effects as texts.
 *
 * @deprecated run the fault as a step, with {@code WorldStage.act}
 */
@Deprecated
public final class AddressFaults {
  private final Injectors faults;

  AddressFaults(Injectors faults) {
    this.faults = faults;
  }

  public String change(String name, String ip) {
    return Faults.text(
        faults.intoSoftware(new NodeFault.Readdress(Target.named(List.of(name)), ip)));
  }
}
