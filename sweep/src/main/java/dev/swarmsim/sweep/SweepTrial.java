package dev.swarmsim.sweep;

import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.simulator.base.text.Durations;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One fault at one place in a run. For {@link SweepFault#RESTART_STALE}, that is the place at which
 * the cache stops.
 *
 * @param call the request; empty for the beginning of the phase
 * @param phaseNanos the time of the scenario's steps after which the program sends it
 * @param occurrence counts the different requests with this verb and object in that phase, from 1
 * @param restartNanos the time of the phase at whose rest the program is restarted
 */
record SweepTrial(
    SweepFault fault,
    Optional<ApiCall> call,
    long phaseNanos,
    int occurrence,
    OptionalLong restartNanos) {
  SweepTrial(SweepFault fault, ApiCall call, long phaseNanos, int occurrence) {
    this(fault, Optional.of(call), phaseNanos, occurrence, OptionalLong.empty());
  }

  static SweepTrial atRest(SweepFault fault, long phaseNanos) {
    return new SweepTrial(fault, Optional.empty(), phaseNanos, 1, OptionalLong.of(phaseNanos));
  }

  /** Returns the restart at a rest, onto a cache from just before this trial's request. */
  SweepTrial staleAt(long nanos) {
    return new SweepTrial(
        SweepFault.RESTART_STALE, call, phaseNanos, occurrence, OptionalLong.of(nanos));
  }

  /** Returns the beginning of a sentence about its failure. */
  String clause() {
    if (call.isEmpty()) {
      return fault.clause("the steps" + at(phaseNanos));
    }
    return fault.clause((restartNanos.isPresent() ? "its request to " : "") + request());
  }

  /**
   * Returns its name, such as {@code kill create secret/shop at 10s}, which is the same in every
   * sweep.
   */
  @Override
  public String toString() {
    if (call.isEmpty()) {
      return fault + at(phaseNanos);
    }
    String restart = restartNanos.isPresent() ? at(restartNanos.getAsLong()) + " before" : "";
    return fault
        + restart
        + " "
        + request()
        + (occurrence > 1 ? " #" + occurrence : "")
        + (phaseNanos > 0 ? at(phaseNanos) : "");
  }

  private String request() {
    ApiCall sent = call.orElseThrow();
    return sent.isWatch() ? sent.object().toString() : sent.toString();
  }

  private static String at(long nanos) {
    return " at " + Durations.format(nanos);
  }
}
