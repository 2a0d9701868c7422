package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.Tone;

/** How much a weakness hurts, from worst to least. */
public enum Severity {
  /** It does harm now, or the next move of a task loses data. */
  CRITICAL,
  /** One failure or update does harm that lasts until an operator acts. */
  HIGH,
  /**
   * One failure or update interrupts a service, or the harm is the price of a deliberate choice.
   */
  MEDIUM,
  /** A precaution is missing. */
  LOW;

  Tone tone() {
    return compareTo(HIGH) <= 0 ? Tone.BAD : Tone.WARNING;
  }
}
