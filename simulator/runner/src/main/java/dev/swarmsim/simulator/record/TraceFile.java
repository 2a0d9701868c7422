package dev.swarmsim.simulator.record;

import dev.swarmsim.simulator.machine.TraceHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A trace parsed from the format that {@link TraceText} writes. */
public final class TraceFile implements Track {
  private static final Pattern EVENT =
      Pattern.compile("([0-9]+) ([0-9]+)\\.([0-9]{9}) (\\S+) (.+) (-?[0-9]+)");
  private static final Pattern HASH = Pattern.compile("(=|end) ([0-9]+) ([0-9a-f]{16})");

  private final List<TraceRecord> records = new ArrayList<>();
  private final List<Long> checkpoints = new ArrayList<>();
  private long running = TraceHash.START;
  private long number;
  private long length = -1;
  private final TraceSum sum = new TraceSum();
  private long lines;

  private TraceFile() {}

  /**
   * Parses a trace.
   *
   * @throws TraceException if the input is not a trace, is truncated or was modified
   */
  public static TraceFile read(Stream<String> lines) throws TraceException {
    var file = new TraceFile();
    for (String line : (Iterable<String>) lines::iterator) {
      file.line(line);
    }
    if (file.length < 0) {
      throw new TraceException(
          file.lines, "the trace is cut off: the final \"end\" line is missing");
    }
    file.sum.check();
    return file;
  }

  /**
   * Verifies only the checksum of a trace. Traces from older builds have none and pass.
   *
   * @throws TraceException if the trace was modified
   */
  public static void check(Stream<String> lines) throws TraceException {
    var sum = new TraceSum();
    lines.forEach(sum::add);
    sum.check();
  }

  /**
   * Parses a trace whose writer may have been killed. Drops the last line unless it is the {@code
   * end} line.
   *
   * @throws TraceException if the input is not a trace or was modified
   */
  public static TraceFile readPartial(Stream<String> lines) throws TraceException {
    List<String> all = new ArrayList<>(lines.toList());
    boolean whole = !all.isEmpty() && all.getLast().startsWith("end ");
    if (!all.isEmpty() && !whole) {
      all.removeLast();
    }
    var file = new TraceFile();
    for (String line : all) {
      file.line(line);
    }
    if (whole) {
      file.sum.check();
    }
    file.length = file.number;
    return file;
  }

  private void line(String line) throws TraceException {
    lines++;
    sum.add(line);
    if (lines == 1) {
      if (!line.equals(TraceText.FIRST_LINE)) {
        throw new TraceException(
            lines, "not a trace file: the first line must be \"" + TraceText.FIRST_LINE + "\"");
      }
    } else if (line.startsWith("=") || line.startsWith("end ")) {
      hashLine(line);
    } else if (!line.isEmpty() && Character.isDigit(line.charAt(0))) {
      event(line);
    }
  }

  private void event(String line) throws TraceException {
    Matcher parts = EVENT.matcher(line);
    if (!parts.matches()) {
      throw new TraceException(lines, "invalid event: \"" + line + "\"");
    }
    long found = Long.parseLong(parts.group(1));
    if (found != number + 1) {
      throw new TraceException(
          lines, "event %d follows event %d; some are missing".formatted(found, number));
    }
    number = found;
    long timeNanos =
        Long.parseLong(parts.group(2)) * 1_000_000_000L + Long.parseLong(parts.group(3));
    String node = parts.group(4).equals("-") ? "" : parts.group(4);
    String what = parts.group(5);
    long detail = Long.parseLong(parts.group(6));
    running = TraceHash.next(running, timeNanos, node, what, detail);
    records.add(new TraceRecord(number, timeNanos, node, what, detail, running));
  }

  private void hashLine(String line) throws TraceException {
    Matcher parts = HASH.matcher(line);
    if (!parts.matches()) {
      throw new TraceException(lines, "invalid checkpoint: \"" + line + "\"");
    }
    long at = Long.parseLong(parts.group(2));
    long hash = Long.parseUnsignedLong(parts.group(3), 16);
    if (records.isEmpty()) {
      number = at;
      running = hash;
    } else if (at != number || hash != running) {
      throw new TraceException(
          lines,
          "the trace was changed: up to here it has %d events with the hash %s, not %d with %s"
              .formatted(number, TraceHash.hash(running), at, parts.group(3)));
    }
    if (parts.group(1).equals("end")) {
      length = at;
    } else {
      checkpoints.add(hash);
    }
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public long hash() {
    return running;
  }

  @Override
  public int checkpoints() {
    return checkpoints.size();
  }

  @Override
  public long checkpoint(int index) {
    return checkpoints.get(index);
  }

  @Override
  public long firstKept() {
    return length + 1 - records.size();
  }

  @Override
  public Optional<TraceRecord> at(long recordNumber) {
    long index = recordNumber - firstKept();
    return index < 0 || index >= records.size()
        ? Optional.empty()
        : Optional.of(records.get((int) index));
  }
}
