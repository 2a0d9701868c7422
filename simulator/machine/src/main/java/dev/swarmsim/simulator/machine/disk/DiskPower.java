package dev.swarmsim.simulator.machine.disk;

import dev.swarmsim.raft.storage.DiskException;

/**
 * Power state of a disk. Power can fail after a set number of mutating operations, and a boot
 * counter invalidates files that were opened before a crash.
 */
final class DiskPower {
  private static final long UNLIMITED = Long.MAX_VALUE;

  private long operationsLeft = UNLIMITED;
  private long operations;
  private int bootCount;

  /** Returns the number of mutating operations attempted. */
  long operations() {
    return operations;
  }

  /** Returns the boot counter, which increases with each crash. */
  int bootCount() {
    return bootCount;
  }

  /** Allows this many more mutating operations. Later ones fail until the next boot. */
  void offAfter(long changingOperations) {
    operationsLeft = changingOperations;
  }

  /** Restores power and invalidates open files. */
  void reboot() {
    bootCount++;
    operationsLeft = UNLIMITED;
  }

  /**
   * Counts a mutating operation.
   *
   * @throws DiskException if the power is off
   */
  void beginOperation(String operation, String path) {
    operations++;
    if (operationsLeft == 0) {
      throw new DiskException(operation, path, "the power is off");
    }
    if (operationsLeft != UNLIMITED) {
      operationsLeft--;
    }
  }
}
