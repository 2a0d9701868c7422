package dev.swarmsim.simulator.docker.flag;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses flag values with docker's rules and messages (Go's strconv and time packages, Docker's
 * opts and units).
 */
public final class Values {
  private static final Pattern DURATION_PART =
      Pattern.compile("(\\d+(?:\\.\\d*)?|\\.\\d+)([^0-9.]*)");

  private Values() {}

  /** Parses a count from 0 to 2^63-1. */
  public static long uint(String text) {
    if (!text.matches("\\d+")) {
      throw new IllegalArgumentException(
          "strconv.ParseUint: parsing " + quoted(text) + ": invalid syntax");
    }
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException tooLarge) {
      throw new IllegalArgumentException(
          "strconv.ParseUint: parsing " + quoted(text) + ": value out of range", tooLarge);
    }
  }

  /** Parses a whole number. */
  public static long integer(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException malformed) {
      throw new IllegalArgumentException(
          "strconv.ParseInt: parsing " + quoted(text) + ": invalid syntax", malformed);
    }
  }

  /** Parses a duration in nanoseconds: {@code 1m30s}, {@code 500ms}, {@code 0}. */
  static long durationNanos(String text) {
    boolean negative = text.startsWith("-");
    String rest = negative || text.startsWith("+") ? text.substring(1) : text;
    if (rest.equals("0")) {
      return 0;
    }
    Matcher matcher = DURATION_PART.matcher(rest);
    var total = BigDecimal.ZERO;
    int end = 0;
    while (end < rest.length() && matcher.find(end) && matcher.start() == end) {
      total = total.add(new BigDecimal(matcher.group(1)).multiply(unit(matcher.group(2), text)));
      end = matcher.end();
    }
    if (rest.isEmpty() || end < rest.length()) {
      throw new IllegalArgumentException("time: invalid duration " + quoted(text));
    }
    return negative ? -total.longValue() : total.longValue();
  }

  private static BigDecimal unit(String name, String text) {
    long nanos =
        switch (name) {
          case "ns" -> 1L;
          case "us", "µs", "μs" -> 1_000L;
          case "ms" -> 1_000_000L;
          case "s" -> 1_000_000_000L;
          case "m" -> 60_000_000_000L;
          case "h" -> 3_600_000_000_000L;
          case "" ->
              throw new IllegalArgumentException("time: missing unit in duration " + quoted(text));
          default ->
              throw new IllegalArgumentException(
                  "time: unknown unit " + quoted(name) + " in duration " + quoted(text));
        };
    return BigDecimal.valueOf(nanos);
  }

  /** Parses a port number, from 0 to 65535. */
  static int port(String text, String what) {
    if (!text.matches("\\d{1,5}") || Integer.parseInt(text) > 65_535) {
      throw new IllegalArgumentException("invalid " + what + ": " + text);
    }
    return Integer.parseInt(text);
  }

  private static String quoted(String text) {
    return '"' + text + '"';
  }
}
