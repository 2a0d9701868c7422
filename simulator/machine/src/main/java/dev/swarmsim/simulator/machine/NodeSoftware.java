package dev.swarmsim.simulator.machine;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The part of a {@link MachineSoftware} on one machine. Software without containers implements only
 * the first methods.
 */
public interface NodeSoftware {
  /** How the previous process of a program ended. */
  enum Start {
    /** It stopped in an orderly way, or there was none. */
    CLEAN,
    AFTER_KILL,
    AFTER_POWER_LOSS
  }

  /** Returns the names of the programs that the machine runs, in the order in which they start. */
  List<String> programs();

  /** Returns the programs that the machine starts by itself. One of them starts any others. */
  default List<String> services() {
    return programs();
  }

  /**
   * Returns a service that is installed, but is none of the {@link #programs} until it is
   * configured.
   */
  default Optional<UnconfiguredService> unconfiguredService() {
    return Optional.empty();
  }

  /** Starts a program from what is on the machine's disk. All its work must run on the process. */
  void start(SimProcess process, Start how);

  /** Called when a process ends without a clean shutdown. It must not send anything. */
  void killed(SimProcess process);

  /** Returns whether a running process has a part that a fatal error has stopped. */
  default boolean hasFailed() {
    return false;
  }

  /** Restarts such parts, because the cause may be gone. */
  default void restartFailed() {}

  /** Returns the directory of the Raft log on the machine's disk; empty if there is none. */
  default Optional<String> logDirectory() {
    return Optional.empty();
  }

  /** Lets the election timeout expire now; returns false if no follower or candidate runs. */
  default boolean expireElectionTimer() {
    return false;
  }

  // ---- Containers, which outlive the processes

  /** Ends all containers immediately, and returns their number. */
  default int powerOff() {
    return 0;
  }

  /** Stops all containers with their grace period, after the processes have ended. */
  default CompletableFuture<Void> stopContainers() {
    return CompletableFuture.completedFuture(null);
  }

  /** Called when an orderly stop is complete. */
  default void stopped() {}

  /** Forgets everything, because the machine is replaced by an empty one. */
  default void wipe() {}

  /** Called after the machine's memory or CPUs have changed. */
  default void resized() {}

  /** Makes the containers slower by a factor; 1 is the usual speed. */
  default void slow(double factor) {}

  /** Returns the number of operations of containers that have been slowed so far. */
  default long slowed() {
    return 0;
  }

  /** Ends those of the faults of {@link MachineSoftware#inject} that last. */
  default void repair() {}
}
