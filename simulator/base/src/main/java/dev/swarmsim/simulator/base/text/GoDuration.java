package dev.swarmsim.simulator.base.text;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats Go durations: {@code 1m30s}, {@code 1.5h}, {@code 300ms}. */
public final class GoDuration {
  private static final Pattern WHOLE =
      Pattern.compile("[-+]?(0|([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(ns|us|µs|ms|s|m|h))+");
  private static final Pattern PART =
      Pattern.compile("([0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)(ns|us|µs|ms|s|m|h)");
  private static final long MICRO = 1_000L;
  private static final long MILLI = 1_000_000L;

  private GoDuration() {}

  /** Returns nanoseconds; empty if the text is not a duration. */
  public static Optional<Long> parse(String text) {
    if (!WHOLE.matcher(text).matches()) {
      return Optional.empty();
    }
    BigDecimal total = BigDecimal.ZERO;
    Matcher part = PART.matcher(text);
    while (part.find()) {
      BigDecimal number = new BigDecimal("0" + part.group(1));
      total = total.add(number.multiply(BigDecimal.valueOf(unit(part.group(2)))));
    }
    long nanos = total.longValue();
    return Optional.of(text.startsWith("-") ? -nanos : nanos);
  }

  /** Formats as Go does: {@code 1m30s}, {@code 2m0s}, {@code 10s}, {@code 1.5s}, {@code 300ms}. */
  public static String format(long nanos) {
    if (nanos == 0) {
      return "0s";
    }
    if (nanos < 0) {
      return "-" + format(-nanos);
    }
    if (nanos < SECOND_NANOS) {
      long unit = nanos >= MILLI ? MILLI : nanos >= MICRO ? MICRO : 1;
      String name = unit == MILLI ? "ms" : unit == MICRO ? "µs" : "ns";
      return decimal(nanos, unit) + name;
    }
    long hours = nanos / (3_600 * SECOND_NANOS);
    long minutes = nanos / (60 * SECOND_NANOS) % 60;
    String seconds = decimal(nanos % (60 * SECOND_NANOS), SECOND_NANOS) + "s";
    if (hours > 0) {
      return hours + "h" + minutes + "m" + seconds;
    }
    return minutes > 0 ? minutes + "m" + seconds : seconds;
  }

  private static String decimal(long nanos, long unit) {
    BigDecimal value = BigDecimal.valueOf(nanos).divide(BigDecimal.valueOf(unit));
    return value.signum() == 0 ? "0" : value.stripTrailingZeros().toPlainString();
  }

  private static long unit(String name) {
    return switch (name) {
      case "h" -> 3_600 * SECOND_NANOS;
      case "m" -> 60 * SECOND_NANOS;
      case "s" -> SECOND_NANOS;
      case "ms" -> MILLI;
      case "ns" -> 1;
      default -> MICRO;
    };
  }
}
