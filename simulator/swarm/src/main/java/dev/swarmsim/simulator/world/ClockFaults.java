package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.machine.fault.Injectors;
import java.util.List;
import java.util.function.Supplier;

/**
 * Faults of clocks, with their effects as texts; see {@link ClockInjector}.
 *
 * @deprecated run the fault as a step, with {@code WorldStage.act}
 */
@Deprecated
public final class ClockFaults {
  private final Injectors faults;

  ClockFaults(Injectors faults) {
    this.faults = faults;
  }

  public Supplier<String> drift(List<String> names, long ppm) {
    return Faults.laterText(faults.clocks().drift(names, ppm));
  }

  public Supplier<String> jump(List<String> names, long byNanos) {
    return Faults.laterText(faults.clocks().jump(names, byNanos));
  }

  public String timeOut(List<String> names) {
    return Faults.text(faults.clocks().timeOut(names));
  }
}
