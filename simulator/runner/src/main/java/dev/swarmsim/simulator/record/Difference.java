package dev.swarmsim.simulator.record;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The point at which two traces diverge.
 *
 * @param equal number of the last record known to be equal
 * @param differsBy the number of a record at which they are known to differ; one more than {@code
 *     equal} if the first difference is found
 * @param one the first trace's record after {@code equal}; empty if the trace ends there or did not
 *     retain it
 * @param other the same for the second trace
 */
public record Difference(
    long equal, long differsBy, Optional<TraceRecord> one, Optional<TraceRecord> other) {

  /** Returns whether the first differing event is known exactly, rather than as a range. */
  public boolean exact() {
    return differsBy == equal + 1;
  }

  /**
   * Compares two traces: bisects their checkpoints, then scans the records in between.
   *
   * @return empty if they are the same
   */
  public static Optional<Difference> between(Track one, Track other) {
    if (one.length() == other.length() && one.hash() == other.hash()) {
      return Optional.empty();
    }
    int common = Math.min(one.checkpoints(), other.checkpoints());
    int same = sameCheckpoints(one, other, common);
    long equal = (long) same * Track.EVERY;
    long differs =
        same < common
            ? equal + Track.EVERY
            : Math.min(equal + Track.EVERY, Math.max(one.length(), other.length()));
    return Optional.of(narrowed(one, other, equal, differs));
  }

  /**
   * Counts the equal checkpoints. Binary search works because chained hashes stay different once
   * they diverge.
   */
  private static int sameCheckpoints(Track one, Track other, int common) {
    int low = 0;
    int high = common;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (one.checkpoint(middle) == other.checkpoint(middle)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private static Difference narrowed(Track one, Track other, long equal, long differs) {
    long from = Math.max(equal + 1, Math.max(one.firstKept(), other.firstKept()));
    for (long number = from; number <= differs; number++) {
      boolean ended = number > one.length() || number > other.length();
      if (ended || one.at(number).get().hash() != other.at(number).get().hash()) {
        // The first difference may precede the first retained record.
        long same = number == from ? equal : number - 1;
        return new Difference(same, number, one.at(same + 1), other.at(same + 1));
      }
    }
    return new Difference(equal, differs, one.at(equal + 1), other.at(equal + 1));
  }

  /**
   * Describes the difference as lines of text.
   *
   * @param oneName label of the first run, such as {@code recorded}
   * @param otherName label of the second run
   */
  public List<String> lines(String oneName, String otherName) {
    var lines = new ArrayList<String>();
    if (!exact()) {
      lines.add(
          "the first difference is one of the events %d to %d; the trace does not contain all of them"
              .formatted(equal + 1, differsBy));
      return lines;
    }
    lines.add("first difference: event %d, after %d that are the same".formatted(differsBy, equal));
    int width = Math.max(oneName.length(), otherName.length());
    lines.add(side(oneName, width, one));
    lines.add(side(otherName, width, other));
    return lines;
  }

  private static String side(String name, int width, Optional<TraceRecord> record) {
    return "  "
        + name
        + ":"
        + " ".repeat(width - name.length() + 2)
        + record.map(TraceRecord::text).orElse("(end of trace)");
  }
}
