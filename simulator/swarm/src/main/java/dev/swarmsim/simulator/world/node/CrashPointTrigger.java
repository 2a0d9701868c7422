package dev.swarmsim.simulator.world.node;

import dev.swarmsim.simulator.machine.CrashTrigger;
import dev.swarmsim.simulator.scenario.NodeFault;

/**
 * Fires when a machine's manager reaches a crash point for the n-th time.
 *
 * @deprecated use the fault {@code crash-at}
 */
@Deprecated
public final class CrashPointTrigger {
  private final CrashTrigger trigger;

  public CrashPointTrigger() {
    this(new CrashTrigger());
  }

  CrashPointTrigger(CrashTrigger trigger) {
    this.trigger = trigger;
  }

  public void set(NodeFault.Point point, int nth, Runnable action) {
    trigger.set(point, nth, action);
  }

  public void clear() {
    trigger.clear();
  }

  public boolean passes(NodeFault.Point point) {
    return trigger.passes(point);
  }
}
