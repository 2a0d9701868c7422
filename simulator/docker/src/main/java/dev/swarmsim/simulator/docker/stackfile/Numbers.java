package dev.swarmsim.simulator.docker.stackfile;

import java.math.BigDecimal;

/** Parses numbers in compose files. */
final class Numbers {

  private Numbers() {}

  /** Parses an integer, truncating fractions; 0 if malformed. */
  static long whole(String text) {
    try {
      return new BigDecimal(text).longValue();
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** Parses a decimal number; 0 if malformed. */
  static BigDecimal decimal(String text) {
    try {
      return new BigDecimal(text);
    } catch (NumberFormatException e) {
      return BigDecimal.ZERO;
    }
  }
}
