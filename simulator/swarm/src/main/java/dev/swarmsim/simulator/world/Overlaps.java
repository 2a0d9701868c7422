package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.machine.FaultHolds;
import java.util.List;
import java.util.function.Consumer;

/**
 * Tracks overlapping faults of the same kind on a machine; see {@link FaultHolds}.
 *
 * @deprecated run the fault as a step, with {@code WorldStage.act}
 */
@Deprecated
public final class Overlaps {
  private final FaultHolds holds;

  public Overlaps() {
    this(new FaultHolds());
  }

  Overlaps(FaultHolds holds) {
    this.holds = holds;
  }

  public Runnable hold(
      Class<?> kind,
      List<String> machines,
      Consumer<List<String>> reapply,
      Consumer<List<String>> restore) {
    return holds.hold(kind, machines, reapply, restore);
  }
}
