package dev.swarmsim.server.api;

import dev.swarmsim.simulator.engine.dockerd.SystemBackend;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A version of the Engine API.
 *
 * @param major always 1 so far
 * @param minor 24 or higher
 */
record ApiVersion(int major, int minor) implements Comparable<ApiVersion> {
  private static final Pattern FORM = Pattern.compile("v?([0-9]{1,3})\\.([0-9]{1,3})");

  /** The oldest supported version. */
  static final ApiVersion OLDEST = parse(SystemBackend.MIN_API_VERSION).orElseThrow();

  /** The newest supported version, and the default for requests without one. */
  static final ApiVersion NEWEST = parse(SystemBackend.API_VERSION).orElseThrow();

  /** Parses {@code 1.41} or {@code v1.41}. */
  static Optional<ApiVersion> parse(String text) {
    Matcher matcher = FORM.matcher(text);
    return matcher.matches()
        ? Optional.of(
            new ApiVersion(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2))))
        : Optional.empty();
  }

  boolean atLeast(int otherMinor) {
    return compareTo(new ApiVersion(1, otherMinor)) >= 0;
  }

  @Override
  public int compareTo(ApiVersion other) {
    int byMajor = Integer.compare(major, other.major);
    return byMajor != 0 ? byMajor : Integer.compare(minor, other.minor);
  }

  @Override
  public String toString() {
    return major + "." + minor;
  }
}
