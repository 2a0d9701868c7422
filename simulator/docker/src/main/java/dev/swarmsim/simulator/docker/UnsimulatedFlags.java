package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.base.gap.NameTable;

/**
 * Flags of docker 28.2 and Compose 5.5 that are not simulated, so that they are not reported as
 * unknown.
 */
final class UnsimulatedFlags {
  private static final NameTable FLAGS = new NameTable(UnsimulatedFlags.class, "real-flags.txt");

  private UnsimulatedFlags() {}

  /** Returns whether the flag exists in docker but is not simulated. */
  static boolean has(String command, String flag) {
    return FLAGS.get(command.substring("docker ".length())).contains(flag);
  }
}
