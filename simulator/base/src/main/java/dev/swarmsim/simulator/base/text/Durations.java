package dev.swarmsim.simulator.base.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** Parses and formats scenario durations: {@code 250ms}, {@code 0.2ms}, {@code 1m30s}. */
public final class Durations {
  /** One second, in nanoseconds. */
  public static final long SECOND_NANOS = 1_000_000_000L;

  private static final int MAX_DAYS = 400;

  /** The longest duration a scenario can name: 400 days, in nanoseconds. */
  public static final long MAX_NANOS = MAX_DAYS * 24L * 3600 * SECOND_NANOS;

  private static final Pattern PART = Pattern.compile("([0-9]{1,18})(\\.[0-9]{1,18})?([a-zµ]*)");
  private static final Pattern ONE_NUMBER =
      Pattern.compile("([0-9]+(?:\\.[0-9]+)?)\\s*([A-Za-zµ]*)");
  private static final List<String> UNITS = List.of("d", "h", "m", "s", "ms", "us", "ns");
  private static final Map<String, Long> NANOS =
      Map.of(
          "d", 86_400_000_000_000L,
          "h", 3_600_000_000_000L,
          "m", 60_000_000_000L,
          "s", 1_000_000_000L,
          "ms", 1_000_000L,
          "us", 1_000L,
          "ns", 1L);
  private static final List<String> LONG_NAMES =
      List.of(
          "sec",
          "seconds",
          "min",
          "minutes",
          "hours",
          "days",
          "msec",
          "milliseconds",
          "microseconds",
          "nanoseconds",
          "µs");
  private static final List<String> SHORT_FOR_LONG =
      List.of("s", "s", "m", "m", "h", "d", "ms", "ms", "us", "ns", "us");

  private Durations() {}

  /**
   * Reads a duration: numbers with units, the larger unit first.
   *
   * @return virtual nanoseconds, from 0 to {@link #MAX_NANOS}
   * @throws TextException if a unit is missing or unknown, or the duration is too long
   */
  public static long parse(String text) throws TextException {
    return parse(text, MAX_DAYS);
  }

  /**
   * Reads a duration with a custom upper limit.
   *
   * @param maxDays up to 36,500
   * @return virtual nanoseconds
   * @throws TextException if a unit is missing or unknown, or the duration is too long
   */
  public static long parse(String text, int maxDays) throws TextException {
    long limit = TimeUnit.DAYS.toNanos(maxDays);
    long whole = 0;
    // Created on demand: initializing BigDecimal takes a hundredth of a short run.
    Optional<BigDecimal> fractions = Optional.empty();
    int lastUnit = -1;
    Matcher part = PART.matcher(text);
    int position = 0;
    while (position < text.length() && part.find(position) && part.start() == position) {
      int unit = UNITS.indexOf(part.group(3));
      if (unit < 0 || unit <= lastUnit) {
        throw error(text);
      }
      long unitNanos = NANOS.get(part.group(3));
      long count = Math.min(Long.parseLong(part.group(1)), limit / unitNanos + 1);
      whole = Math.min(whole + count * unitNanos, limit + 1);
      if (part.group(2) != null) {
        BigDecimal fraction = new BigDecimal(part.group(2)).multiply(BigDecimal.valueOf(unitNanos));
        fractions = Optional.of(fractions.map(fraction::add).orElse(fraction));
      }
      lastUnit = unit;
      position = part.end();
    }
    if (position == 0 || position < text.length()) {
      throw error(text);
    }
    if (whole + rounded(fractions, RoundingMode.CEILING) > limit) {
      throw new TextException(
          "\"%s\" is longer than %d days (%dh)".formatted(text, maxDays, maxDays * 24), "");
    }
    return whole + rounded(fractions, RoundingMode.HALF_UP);
  }

  private static long rounded(Optional<BigDecimal> nanos, RoundingMode mode) {
    return nanos.isPresent() ? nanos.get().setScale(0, mode).longValueExact() : 0;
  }

  /** Writes a duration as {@link #parse} reads it: {@code 1m30s}, {@code 1.5ms}, {@code 0s}. */
  public static String format(long nanos) {
    if (nanos < 1_000_000_000L && nanos > 0) {
      String unit = nanos >= 1_000_000L ? "ms" : nanos >= 1_000L ? "us" : "ns";
      return decimal(nanos, unit) + unit;
    }
    long hours = nanos / 3_600_000_000_000L;
    long minutes = nanos / 60_000_000_000L % 60;
    long rest = nanos % 60_000_000_000L;
    var text = new StringBuilder();
    if (hours > 0) {
      text.append(hours).append('h');
    }
    if (minutes > 0) {
      text.append(minutes).append('m');
    }
    if (rest > 0 || text.isEmpty()) {
      text.append(decimal(rest, "s")).append('s');
    }
    return text.toString();
  }

  /** Like {@link #format}, but with days: {@code 101d3m}. Go's durations have no such unit. */
  public static String withDays(long nanos) {
    long days = TimeUnit.NANOSECONDS.toDays(nanos);
    long rest = nanos - TimeUnit.DAYS.toNanos(days);
    return days <= 0 ? format(nanos) : days + "d" + (rest == 0 ? "" : format(rest));
  }

  /** Returns a duration rounded down and up to units from 1 m to 1 ms, the coarsest first. */
  public static LongStream roundings(long nanos) {
    return LongStream.of(60_000, 10_000, 5_000, 1_000, 100, 10, 1)
        .map(TimeUnit.MILLISECONDS::toNanos)
        .filter(unit -> unit <= nanos * 2 && nanos % unit != 0)
        .flatMap(unit -> LongStream.of(nanos / unit * unit, nanos / unit * unit + unit));
  }

  /** Writes nanoseconds in a unit that is a power of ten, without trailing zeros. */
  private static String decimal(long nanos, String unit) {
    long unitNanos = NANOS.get(unit);
    String whole = (nanos < 0 ? "-" : "") + Math.abs(nanos / unitNanos);
    String fraction = Long.toString(unitNanos + Math.abs(nanos % unitNanos));
    int end = fraction.length();
    while (fraction.charAt(end - 1) == '0') {
      end--;
    }
    return end == 1 ? whole : whole + "." + fraction.substring(1, end);
  }

  private static TextException error(String text) {
    Matcher number = ONE_NUMBER.matcher(text);
    if (!number.matches()) {
      return new TextException(
          "\"" + text + "\" is not a duration; write a number and a unit, as in 30s or 1m30s", "");
    }
    if (number.group(2).isEmpty()) {
      return new TextException(
          "\"" + text + "\" has no unit; the units are d, h, m, s, ms, us and ns", text + "s");
    }
    String suggestion = unitMeant(number.group(2)).map(unit -> number.group(1) + unit).orElse("");
    return UNITS.contains(number.group(2))
        ? new TextException("\"" + text + "\" has a space before its unit", suggestion)
        : new TextException(
            "unknown unit \"%s\"; the units are d, h, m, s, ms, us and ns"
                .formatted(number.group(2)),
            suggestion);
  }

  private static Optional<String> unitMeant(String unit) {
    if (UNITS.contains(unit)) {
      return Optional.of(unit);
    }
    return Suggestions.nearest(unit, LONG_NAMES)
        .map(name -> SHORT_FOR_LONG.get(LONG_NAMES.indexOf(name)))
        .or(() -> Suggestions.nearest(unit, UNITS));
  }
}
