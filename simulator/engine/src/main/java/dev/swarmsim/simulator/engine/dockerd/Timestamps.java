package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses times in requests: Unix seconds, a date (UTC unless it has a zone), or a duration before
 * now (moby, api/types/time).
 */
public final class Timestamps {
  private static final int DECIMALS = 9;
  private static final Pattern UNIX_SECONDS = Pattern.compile("-?\\d{1,19}(\\.\\d{1,19})?");
  private static final BigDecimal EPOCH_SECONDS =
      BigDecimal.valueOf(VirtualClock.EPOCH.getEpochSecond());

  /** Beyond any run, and small enough to be added to a virtual time. */
  private static final BigDecimal MAX_NANOS = BigDecimal.valueOf(Long.MAX_VALUE / 2);

  private Timestamps() {}

  /**
   * Returns a time in virtual nanoseconds.
   *
   * @throws EngineException 400 if the text is not a time
   */
  public static long nanos(String text, long nowNanos) {
    Optional<Long> unix = fromUnixSeconds(text);
    if (unix.isPresent()) {
      return unix.get();
    }
    try {
      return text.matches("\\d{4}-.*")
          ? Rfc3339.nanos(withTimeAndZone(text))
          : nowNanos - GoDuration.parse(text).orElseThrow(() -> invalid(text));
    } catch (JsonException malformed) {
      throw invalid(text);
    }
  }

  /** Like {@link #nanos}, but returns nothing for an empty text. */
  public static Optional<Long> optionalNanos(String text, long nowNanos) {
    return text.isEmpty() ? Optional.empty() : Optional.of(nanos(text, nowNanos));
  }

  /**
   * Converts seconds since 1970 to virtual nanoseconds; empty if the text is not a number. The
   * result is exact, because clients resume a stream one nanosecond after its last entry.
   */
  public static Optional<Long> fromUnixSeconds(String text) {
    if (!UNIX_SECONDS.matcher(text).matches()) {
      return Optional.empty();
    }
    BigDecimal nanos = new BigDecimal(text).subtract(EPOCH_SECONDS).movePointRight(DECIMALS);
    return Optional.of(nanos.min(MAX_NANOS).max(MAX_NANOS.negate()).longValue());
  }

  /** Rejects a time range that ends before it starts. */
  public static void requireOrdered(Optional<Long> sinceNanos, Optional<Long> untilNanos) {
    if (sinceNanos.isPresent() && untilNanos.isPresent() && sinceNanos.get() > untilNanos.get()) {
      throw DaemonErrors.invalid(
          "`since` time (%s) cannot be after `until` time (%s)"
              .formatted(unixSeconds(sinceNanos.get()), unixSeconds(untilNanos.get())));
    }
  }

  private static String unixSeconds(long nanos) {
    return BigDecimal.valueOf(nanos, DECIMALS)
        .add(EPOCH_SECONDS)
        .stripTrailingZeros()
        .toPlainString();
  }

  private static EngineException invalid(String text) {
    return DaemonErrors.invalid("failed to parse value as time or duration: \"" + text + "\"");
  }

  private static String withTimeAndZone(String date) {
    String timed = date.contains("T") ? date : date + "T00:00:00";
    return timed.matches(".*(Z|[+-]\\d\\d:\\d\\d)") ? timed : timed + "Z";
  }
}
