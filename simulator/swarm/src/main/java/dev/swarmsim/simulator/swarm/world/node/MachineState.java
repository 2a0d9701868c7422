package dev.swarmsim.simulator.swarm.world.node;

import java.util.Locale;

/** The state of a machine's power and daemon. */
public enum MachineState {
  /** The daemon is running. */
  UP,
  /** The daemon is paused. */
  PAUSED,
  /** The machine is on and its containers keep running, but the daemon is down. */
  WITHOUT_ENGINE,
  /** The machine is powered off. */
  OFF;

  /** Returns the display name, such as {@code without-engine}. */
  public String word() {
    return word(name());
  }

  /** Converts the name of an enum constant to lower case with hyphens. */
  public static String word(String constant) {
    return constant.toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
