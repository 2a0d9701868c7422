package dev.swarmsim.simulator.machine.disk;

/** Effect of a crash on unsynced writes. */
public enum CrashMode {
  /** All unsynced writes are lost. */
  LOSE_UNSYNCED,
  /** All unsynced writes survive, as with a battery-backed cache. */
  KEEP,
  /**
   * Torn writes: each file keeps a random prefix of its unsynced writes, and the next write up to a
   * random byte. A random prefix of the unsynced directory changes also survives.
   */
  TEAR
}
