package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.scenario.DiskFault;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Faults of disks, with their effects as texts; see {@link DiskInjector}.
 *
 * @deprecated run the fault as a step, with {@code WorldStage.act}
 */
@Deprecated
public final class DiskFaults {
  private final Injectors faults;

  DiskFaults(Injectors faults) {
    this.faults = faults;
  }

  public Supplier<String> rot(List<String> names, Optional<String> in) {
    return Faults.laterText(faults.disks().rot(names, in));
  }

  public Supplier<String> fill(List<String> names) {
    return Faults.laterText(faults.disks().fill(names));
  }

  public Supplier<String> fail(List<String> names, DiskFault.On on, int times) {
    return Faults.laterText(faults.disks().fail(names, on, times));
  }

  public Supplier<String> misdirect(List<String> names) {
    return Faults.laterText(faults.disks().misdirect(names));
  }

  public Supplier<String> stall(List<String> names) {
    return Faults.laterText(faults.disks().stall(names));
  }

  public Supplier<String> slow(List<String> names, double factor) {
    return Faults.laterText(faults.disks().slow(names, factor));
  }

  public boolean damaged(String name) {
    return faults.disks().damaged(name);
  }

  public void empty(List<String> names) {
    faults.disks().empty(names);
  }

  public void repair(List<String> names) {
    faults.disks().repair(names);
  }

  public void release(List<String> names) {
    faults.disks().release(names);
  }
}
