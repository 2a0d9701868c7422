package dev.swarmsim.server.sweep;

import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.simulator.text.Durations;

/**
 * One fault at one request.
 *
 * @param phaseNanos the time of the scenario's steps after which the program sends it
 * @param occurrence counts the different requests with this verb and object in that phase, from 1
 */
record SweepTrial(SweepFault fault, ApiCall call, long phaseNanos, int occurrence) {
  /**
   * Returns its name, such as {@code kill create secret/shop at 10s}, which is the same in every
   * sweep.
   */
  @Override
  public String toString() {
    return fault
        + " "
        + (call.isWatch() ? call.object() : call)
        + (occurrence > 1 ? " #" + occurrence : "")
        + (phaseNanos > 0 ? " at " + Durations.format(phaseNanos) : "");
  }
}
