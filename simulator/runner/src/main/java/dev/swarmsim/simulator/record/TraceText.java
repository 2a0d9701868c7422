package dev.swarmsim.simulator.record;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.machine.TraceHash;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes a trace as readable, greppable text, which {@link TraceFile} parses.
 *
 * <pre>
 * swarmsim trace 1
 * scenario leader-crash
 * seed 42
 * level last
 * build swarmsim 0.1.0 (1a2b3c4)            the build that wrote it
 * = 12288 5d4c0a6ee2dfe2c1                 a checkpoint: how many events, and the hash over them
 * 12289 61.204118230 m2 m3 0               an event: number, seconds, node, what, detail
 * * 61.204118230 m2 takes Received[...]    an annotation of that event (level "full")
 * sum 5e0c91d7                             CRC-32C of all other lines
 * end 20480 8f3a...                        how many events there were, and the hash over all
 * </pre>
 *
 * <p>Checkpoints come every 1024 events, and one before the first event that is kept, so that the
 * hash at each event can be computed. The line {@code sum} covers what that hash does not: header,
 * remarks, and checkpoints before the first event that is kept. Traces of builds that did not write
 * their name have no {@code sum}, nor have those of sessions whose process was killed.
 */
public final class TraceText {
  /** First line of every trace file. */
  public static final String FIRST_LINE = "swarmsim trace 1";

  /** Prefix of the line that names the build. */
  static final String BUILD = "build ";

  /** Prefix of the checksum line. */
  static final String SUM = "sum ";

  private final TraceBuffer trace;
  private final Consumer<String> lines;

  private TraceText(TraceBuffer trace, Consumer<String> lines) {
    this.trace = trace;
    this.lines = lines;
  }

  /**
   * Writes the trace of a recording, line by line.
   *
   * @param build the current build
   */
  public static void write(Recording recording, Build build, Consumer<String> lines) {
    var sum = new Checksum();
    Consumer<String> summed =
        line -> {
          sum.add(line).add("\n");
          lines.accept(line);
        };
    summed.accept(FIRST_LINE);
    summed.accept("scenario " + recording.result().scenario());
    summed.accept("seed " + recording.result().seed());
    summed.accept("level " + recording.level().toString());
    summed.accept(buildLine(build));
    TraceBuffer trace = recording.trace();
    new TraceText(trace, summed).write(recording.remarks());
    end(trace.length(), trace.hash(), sum).forEach(lines);
  }

  private void write(List<Remark> remarks) {
    long first = trace.firstKept();
    int checkpoint = 0;
    while (checkpoint < trace.checkpoints() && (checkpoint + 1L) * Track.EVERY < first) {
      checkpoint((checkpoint + 1L) * Track.EVERY, trace.checkpoint(checkpoint));
      checkpoint++;
    }
    if (first > 1 && first <= trace.length() && (first - 1) % Track.EVERY != 0) {
      throw new IllegalStateException("a ring begins at a checkpoint, not at " + first);
    }
    Iterator<Remark> remaining = remarks.iterator();
    Remark next = writeRemarks(remaining, remaining.hasNext() ? remaining.next() : null, 0);
    for (long number = first; number <= trace.length(); number++) {
      TraceRecord record = trace.at(number).orElseThrow();
      lines.accept(line(record));
      if (number % Track.EVERY == 0) {
        checkpoint(number, record.hash());
      }
      next = writeRemarks(remaining, next, number);
    }
  }

  private Remark writeRemarks(Iterator<Remark> remaining, Remark first, long upTo) {
    Remark next = first;
    while (next != null && next.after() <= upTo) {
      lines.accept("* " + seconds(next.timeNanos()) + " " + next.text());
      next = remaining.hasNext() ? remaining.next() : null;
    }
    return next;
  }

  private void checkpoint(long number, long hash) {
    lines.accept(checkpointLine(number, hash));
  }

  /** Formats a checkpoint line. */
  public static String checkpointLine(long number, long hash) {
    return "= " + number + " " + TraceHash.hash(hash);
  }

  /** Formats the build line. */
  public static String buildLine(Build build) {
    return BUILD + build;
  }

  /**
   * Formats the last lines of the file.
   *
   * @param sum checksum of all earlier lines, including their line feeds
   */
  public static List<String> end(long length, long hash, Checksum sum) {
    String end = "end " + length + " " + TraceHash.hash(hash);
    return List.of(SUM + sum.add(end).add("\n"), end);
  }

  /** Formats an event line. */
  public static String line(TraceRecord record) {
    return record.number()
        + " "
        + seconds(record.timeNanos())
        + " "
        + (record.node().isEmpty() ? "-" : record.node())
        + " "
        + record.what()
        + " "
        + record.detail();
  }

  private static String seconds(long nanos) {
    String fraction = Long.toString(nanos % SECOND_NANOS);
    return nanos / SECOND_NANOS + "." + "0".repeat(9 - fraction.length()) + fraction;
  }
}
