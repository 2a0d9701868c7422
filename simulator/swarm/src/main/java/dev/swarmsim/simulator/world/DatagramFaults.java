package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.scenario.LinkFault;
import java.util.List;
import java.util.function.Supplier;

/**
 * Faults of datagrams, with their effects as texts; see {@link DatagramInjector}.
 *
 * @deprecated run the fault as a step, with {@code WorldStage.act}
 */
@Deprecated
public final class DatagramFaults {
  private final Injectors faults;

  DatagramFaults(Injectors faults) {
    this.faults = faults;
  }

  public Supplier<String> garble(
      LinkFault.How how, List<String> from, List<String> to, double probability) {
    return Faults.laterText(faults.datagrams().garble(how, from, to, probability));
  }

  public void spare(LinkFault.How how, List<String> from, List<String> to, double probability) {
    faults.datagrams().spare(how, from, to, probability);
  }
}
