package dev.swarmsim.simulator.machine;

import dev.swarmsim.simulator.machine.check.CheckFailure;
import java.util.List;

/** Receives the events of an {@link Infrastructure}. It must not change the simulation. */
public interface InfrastructureListener {
  /** Called when a batch of messages reaches a machine. */
  default void delivered(long timeNanos, String from, String to) {}

  /**
   * Called for each log line about a fault or a finding.
   *
   * @param missed whether the line says that a fault found nothing to act on
   */
  default void logged(long timeNanos, String text, boolean missed) {}

  /**
   * Called when a fault ends.
   *
   * @param id the name of its step
   */
  default void faultEnded(long timeNanos, String id, List<FaultEffect> effects) {}

  /** Called when a check of the software fails. */
  default void checkFailed(CheckFailure failure) {}
}
