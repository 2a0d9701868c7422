package dev.swarmsim.simulator.advice;

/** How good a result is, in ascending order of severity. */
public enum Tone {
  PLAIN,
  GOOD,
  WARNING,
  BAD;

  /** Returns the more severe of two tones. */
  public Tone or(Tone other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
