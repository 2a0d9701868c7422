package dev.swarmsim.server.journal;

import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.record.TraceRecord;
import dev.swarmsim.simulator.record.TraceText;
import dev.swarmsim.simulator.record.Track;
import dev.swarmsim.simulator.run.Observer;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Writes every event of a live world to a file, in the trace format of a run.
 *
 * <p>A killed process loses the last 100 ms of virtual time. A write error or the size limit
 * silently ends the file, which is only needed to name the event at which a replay diverges.
 */
public final class SessionTrace implements Observer, Closeable {
  private static final long FLUSHED_EVERY_NANOS = 100_000_000;

  private final BufferedWriter out;
  private final long maxBytes;
  private final Checksum sum = new Checksum();
  private Path file;
  private long bytes;
  private long flushedNanos;
  private long length;
  private long hash;
  private boolean broken;

  private SessionTrace(Path file, BufferedWriter out, long maxBytes) {
    this.file = file;
    this.out = out;
    this.maxBytes = maxBytes;
  }

  /**
   * Creates a trace file and writes its header.
   *
   * @param file overwritten if it exists
   * @param build the running build
   * @param maxBytes size limit
   * @throws IOException if the file cannot be written
   */
  public static SessionTrace begin(Path file, Build build, long maxBytes) throws IOException {
    BufferedWriter out = Files.newBufferedWriter(file, StandardCharsets.UTF_8);
    PrivateFiles.restrict(file);
    var trace = new SessionTrace(file, out, maxBytes);
    trace.write(TraceText.FIRST_LINE);
    trace.write("level events");
    trace.write(TraceText.buildLine(build));
    return trace;
  }

  /**
   * Renames the file atomically, replacing any existing trace.
   *
   * @param target path in the same directory
   * @throws IOException if the rename fails
   */
  public synchronized void moveTo(Path target) throws IOException {
    Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
    file = target;
  }

  @Override
  public synchronized void recorded(
      long number, long timeNanos, String node, String what, long detail, long hashNow) {
    length = number;
    hash = hashNow;
    write(TraceText.line(new TraceRecord(number, timeNanos, node, what, detail, hashNow)));
    if (number % Track.EVERY == 0) {
      write(TraceText.checkpointLine(number, hashNow));
    }
    if (timeNanos - flushedNanos > FLUSHED_EVERY_NANOS) {
      flushedNanos = timeNanos;
      flush();
    }
  }

  private void flush() {
    try {
      out.flush();
    } catch (IOException full) {
      broken = true;
    }
  }

  private void write(String line) {
    if (broken) {
      return;
    }
    try {
      out.write(line);
      out.write('\n');
      sum.add(line).add("\n");
      bytes += line.length() + 1;
      broken = bytes > maxBytes;
    } catch (IOException full) {
      broken = true;
    }
  }

  @Override
  public synchronized void close() throws IOException {
    TraceText.end(length, hash, sum).forEach(this::write);
    broken = true;
    out.close();
  }
}
