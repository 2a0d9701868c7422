package dev.swarmsim.simulator.docker.output;

import java.math.BigDecimal;
import java.math.MathContext;

/** Formats sizes with four digits (Docker's go-units): {@code 23.54GiB}, {@code 1.98MB}. */
public final class HumanSize {
  private HumanSize() {}

  /** Formats a size with docker's default of four significant digits. */
  public static String decimal(long bytes) {
    return decimal(bytes, 4);
  }

  /** Formats a size in powers of 1024. */
  public static String binary(long bytes) {
    return size(bytes, 1024, 4, "B", "KiB", "MiB", "GiB", "TiB", "PiB");
  }

  /**
   * Formats a size in powers of 1000.
   *
   * @param digits how many digits are shown at most
   */
  public static String decimal(long bytes, int digits) {
    return size(bytes, 1000, digits, "B", "kB", "MB", "GB", "TB", "PB");
  }

  private static String size(long bytes, int base, int digits, String... units) {
    double size = bytes;
    int unit = 0;
    while (size >= base && unit < units.length - 1) {
      size /= base;
      unit++;
    }
    var rounded = new BigDecimal(size).round(new MathContext(digits)).stripTrailingZeros();
    return rounded.toPlainString() + units[unit];
  }
}
