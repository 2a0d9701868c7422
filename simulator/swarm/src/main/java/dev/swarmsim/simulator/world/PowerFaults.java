package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.scenario.NodeFault;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Faults of power and daemons, with their effects as texts; see {@link PowerInjector}.
 *
 * @deprecated run the fault as a step, with {@code WorldStage.act}
 */
@Deprecated
public final class PowerFaults {
  private final Injectors faults;

  PowerFaults(Injectors faults) {
    this.faults = faults;
  }

  public String crash(List<String> names, NodeFault.Losing losing) {
    return Faults.text(faults.power().crash(names, losing));
  }

  public Supplier<String> crashAt(NodeFault.CrashAt fault, Consumer<String> then) {
    return Faults.laterText(faults.power().crashAt(fault, then));
  }

  public String kill(List<String> names) {
    return Faults.text(faults.processes().kill(names, Optional.empty()));
  }

  public void restart(List<String> names) {
    faults.power().restart(names);
  }

  public String replace(List<String> names) {
    return Faults.text(faults.replace(names));
  }
}
