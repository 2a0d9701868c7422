package dev.swarmsim.simulator.world.node;

import dev.swarmsim.simulator.scenario.NodeFault;
import java.util.Optional;

/** Fires when a machine's manager reaches a crash point for the n-th time. */
public final class CrashPointTrigger {
  private record Wire(NodeFault.Point point, int nth, Runnable trips) {}

  private Optional<Wire> wire = Optional.empty();
  private int passed;

  /** Arms the trigger, replacing any previous setting. */
  public void set(NodeFault.Point point, int nth, Runnable trips) {
    wire = Optional.of(new Wire(point, nth, trips));
    passed = 0;
  }

  /** Disarms the trigger. */
  public void clear() {
    wire = Optional.empty();
  }

  /** Returns how often the point was reached since the trigger was armed. */
  int passed() {
    return passed;
  }

  /**
   * Counts a visit to a crash point.
   *
   * @return true if the trigger fired and the manager must stop
   */
  public boolean passes(NodeFault.Point point) {
    if (wire.isEmpty() || wire.get().point() != point) {
      return false;
    }
    passed++;
    if (passed < wire.get().nth()) {
      return false;
    }
    Runnable trips = wire.get().trips();
    wire = Optional.empty();
    trips.run();
    return true;
  }
}
