package dev.swarmsim.simulator.dockerd;

import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.json.JsonException;
import dev.swarmsim.simulator.json.Rfc3339;
import dev.swarmsim.simulator.scenario.text.GoDuration;
import dev.swarmsim.simulator.time.VirtualClock;
import java.util.Optional;

/**
 * Parses times in requests: Unix seconds, a date (UTC unless it has a zone), or a duration before
 * now (moby, api/types/time).
 */
public final class Timestamps {
  private static final double NANOS_PER_SECOND = 1e9;

  private Timestamps() {}

  /**
   * Returns a time in virtual nanoseconds.
   *
   * @throws EngineException 400 if the text is not a time
   */
  public static long nanos(String text, long nowNanos) {
    if (text.matches("\\d+(\\.\\d+)?")) {
      return fromUnixSeconds(Double.parseDouble(text));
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

  /** Converts seconds since 1970 to virtual nanoseconds. */
  public static long fromUnixSeconds(double seconds) {
    return (long) ((seconds - VirtualClock.EPOCH.getEpochSecond()) * NANOS_PER_SECOND);
  }

  private static EngineException invalid(String text) {
    return DaemonErrors.invalid("failed to parse value as time or duration: \"" + text + "\"");
  }

  private static String withTimeAndZone(String date) {
    String timed = date.contains("T") ? date : date + "T00:00:00";
    return timed.matches(".*(Z|[+-]\\d\\d:\\d\\d)") ? timed : timed + "Z";
  }
}
