package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.machine.fault.Injectors;
import java.util.List;

/**
 * Orderly stops, with their effects as texts; see {@link PowerInjector#stop}.
 *
 * @deprecated run the fault as a step, with {@code WorldStage.act}
 */
@Deprecated
public final class OrderlyStops {
  private final Injectors faults;

  OrderlyStops(Injectors faults) {
    this.faults = faults;
  }

  public String stop(List<String> names, boolean powerOff) {
    return Faults.text(faults.power().stop(names, powerOff));
  }
}
