package dev.swarmsim.simulator.world.node;

import java.util.Locale;

/** How a machine stands. */
public enum MachineState {
  /** Its Engine runs. */
  UP,
  /** Its Engine stands still. */
  PAUSED,
  /** The machine runs, its Engine does not; containers go on. */
  WITHOUT_ENGINE,
  /** It has no power. */
  OFF;

  /** {@code without-engine}. */
  public String word() {
    return word(name());
  }

  /** The name of a constant as people read it. */
  public static String word(String constant) {
    return constant.toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
