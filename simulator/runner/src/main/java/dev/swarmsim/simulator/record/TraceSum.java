package dev.swarmsim.simulator.record;

import dev.swarmsim.simulator.base.stored.Checksum;
import java.util.Optional;

/** Verifies a trace file against its {@code sum} line. */
final class TraceSum {
  private final Checksum found = new Checksum();
  private Optional<String> expected = Optional.empty();
  private boolean required;
  private long lines;

  /** Adds the next line of the file. */
  void add(String line) {
    lines++;
    if (line.startsWith(TraceText.SUM) && expected.isEmpty()) {
      expected = Optional.of(line.substring(TraceText.SUM.length()));
      return;
    }
    // Every build that writes a build line also writes a checksum.
    required |= line.startsWith(TraceText.BUILD);
    found.add(line).add("\n");
  }

  /**
   * Verifies the checksum after the last line has been added.
   *
   * @throws TraceException if a line was changed
   */
  void check() throws TraceException {
    if (expected.isEmpty() && required) {
      throw new TraceException(lines, "the trace was changed: the \"sum\" line is missing");
    }
    if (expected.isPresent() && !expected.get().equals(found.toString())) {
      throw new TraceException(
          lines,
          "the trace was changed: its lines have the checksum %s, but the \"sum\" line has %s"
              .formatted(found, expected.get()));
    }
  }
}
