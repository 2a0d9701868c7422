package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.check.Violation;

/**
 * Reports a violation as a check would. It is in this package because that method is not public.
 */
public final class PlantedViolation {
  private PlantedViolation() {}

  public static void report(WorldStage stage, Violation violation) {
    stage.breaches().add(violation);
  }
}
