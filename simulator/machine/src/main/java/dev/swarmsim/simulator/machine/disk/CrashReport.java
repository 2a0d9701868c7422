package dev.swarmsim.simulator.machine.disk;

/**
 * Data lost in a crash.
 *
 * @param lostWrites writes lost in whole or in part
 * @param lostBytes bytes lost from those writes
 * @param lostNames creations, deletions and renames that were undone
 */
public record CrashReport(long lostWrites, long lostBytes, long lostNames) {
  /** Returns whether the crash lost nothing. */
  public boolean harmless() {
    return lostWrites == 0 && lostNames == 0;
  }
}
