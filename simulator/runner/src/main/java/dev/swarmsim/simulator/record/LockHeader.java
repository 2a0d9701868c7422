package dev.swarmsim.simulator.record;

import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.TextException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The comment header of a lock file.
 *
 * @param hash the hash that the run must have, 16 hexadecimal digits
 * @param events how many events it must have
 * @param build the build that recorded it
 * @param untilNanos when the run was stopped early, in virtual nanoseconds; empty if it completed
 */
public record LockHeader(String hash, long events, Build build, OptionalLong untilNanos) {
  private static final Pattern LINE = Pattern.compile("# ([a-z]+): +(.*?) *");
  private static final Pattern CHECKSUM =
      Pattern.compile("^# checksum: ([0-9a-f]{8})\n", Pattern.MULTILINE);
  private static final String VERSION = "# swarmsim: ";
  private static final String COMMIT = "# commit: ";
  private static final String UNKNOWN = "unknown";

  /** Returns the text of a lock file: this header followed by the scenario. */
  public String over(ScenarioSpec lock) {
    String until =
        untilNanos.isPresent()
            ? "# until:    " + Durations.format(untilNanos.getAsLong()) + "\n"
            : "";
    String header =
        "# One run with all random choices and targets fixed. Repeat it with swarmsim replay.\n"
            + ("# hash:     " + hash + "\n")
            + ("# events:   " + events + "\n")
            + until
            + (VERSION + build.version() + "\n")
            + (COMMIT + "  " + (build.commit().isEmpty() ? UNKNOWN : build.commit()) + "\n")
            + ("# java:     " + build.java() + "\n");
    String scenario = ScenarioWriter.write(lock);
    return header + "# checksum: " + Checksum.of(header + scenario) + "\n" + scenario;
  }

  /**
   * Verifies a lock file's checksum, which covers all other lines. Both damage and manual edits
   * invalidate it.
   */
  public static Checksum.Seal seal(byte[] file) {
    // Version control may have converted the line endings.
    String text = new String(file, StandardCharsets.UTF_8).replace("\r\n", "\n");
    int scenario = text.indexOf("\nscenario:");
    String header = scenario < 0 ? text : text.substring(0, scenario + 1);
    Matcher line = CHECKSUM.matcher(header);
    if (line.find()) {
      String covered = text.substring(0, line.start()) + text.substring(line.end());
      return Checksum.of(covered).equals(line.group(1))
          ? Checksum.Seal.SOUND
          : Checksum.Seal.BROKEN;
    }
    // Every build that writes its commit also writes a checksum. Require both prefixes, since a
    // handwritten scenario may have a comment that starts with one of them.
    return header.contains(COMMIT) && header.contains(VERSION)
        ? Checksum.Seal.BROKEN
        : Checksum.Seal.NONE;
  }

  /** Parses the header from raw bytes, which need not be valid text. */
  public static Optional<LockHeader> of(byte[] file) {
    return of(new String(file, StandardCharsets.UTF_8));
  }

  /** Parses the header; empty if the text is not a lock file. */
  public static Optional<LockHeader> of(String text) {
    SortedMap<String, String> found = new TreeMap<>();
    text.lines()
        .takeWhile(line -> line.startsWith("#"))
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .forEach(line -> found.putIfAbsent(line.group(1), line.group(2)));
    String hash = found.getOrDefault("hash", "");
    if (!hash.matches("[0-9a-f]{16}")) {
      return Optional.empty();
    }
    return Optional.of(
        new LockHeader(
            hash,
            number(found.getOrDefault("events", "")),
            new Build(
                found.getOrDefault("swarmsim", UNKNOWN),
                found.getOrDefault("commit", "").replace(UNKNOWN, ""),
                found.getOrDefault("java", UNKNOWN)),
            duration(found.get("until"))));
  }

  private static long number(String text) {
    return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
  }

  private static OptionalLong duration(String text) {
    try {
      return text == null ? OptionalLong.empty() : OptionalLong.of(Durations.parse(text));
    } catch (TextException unreadable) {
      return OptionalLong.empty();
    }
  }
}
