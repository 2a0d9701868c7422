package dev.swarmsim.simulator.advice.outage;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One occurrence of an event, with only the parts that an import reads.
 *
 * @param nanos since 1970
 * @param kind the type of its object and its reason or action, as in {@code Node NodeNotReady}
 * @param object the name or id of that object
 * @param values depend on the kind
 * @param count which occurrence it is, from 1
 * @param sinceNanos the time of the first occurrence
 */
public record RealEvent(
    long nanos, String kind, String object, List<String> values, int count, long sinceNanos) {

  /** By time. The order of the input never matters. */
  static final Comparator<RealEvent> ORDER =
      Comparator.comparingLong(RealEvent::nanos)
          .thenComparing(RealEvent::kind)
          .thenComparing(RealEvent::object)
          .thenComparing(event -> event.values().toString())
          .thenComparingInt(RealEvent::count)
          .thenComparingLong(RealEvent::sinceNanos);

  private static final Pattern IMAGE = Pattern.compile("\\w[\\w./:@-]*+");

  /** Returns whether a text of an event can be the name of an image. */
  public static boolean isImage(String text) {
    return IMAGE.matcher(text).matches();
  }

  /** Formats a time to the second, in UTC. */
  public static String date(long nanos) {
    return Instant.ofEpochSecond(nanos / SECOND_NANOS).toString();
  }

  public static long nanosOf(Instant time) {
    return Instant.EPOCH.until(time, ChronoUnit.NANOS);
  }

  public String value(int index) {
    return values.get(index);
  }
}
