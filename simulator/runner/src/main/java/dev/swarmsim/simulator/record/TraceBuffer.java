package dev.swarmsim.simulator.record;

import dev.swarmsim.simulator.machine.TraceHash;
import dev.swarmsim.simulator.run.Observer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * In-memory trace that retains all records, or the latest ones in a ring buffer. Uses 32 bytes per
 * record and 8 per checkpoint; a full ring reuses its memory.
 */
public final class TraceBuffer implements Observer, Track {
  private static final int CHUNK = 4096;

  private final long maxChunks;
  private final ArrayList<Chunk> chunks = new ArrayList<>();
  private final ArrayDeque<Chunk> spare = new ArrayDeque<>();
  private long[] checkpoints = new long[16];
  private long length;
  private long hash = TraceHash.START;
  private long firstKept = 1;
  private Chunk open;

  private static final class Chunk {
    final long[] times = new long[CHUNK];
    final long[] details = new long[CHUNK];
    final long[] hashes = new long[CHUNK];
    final String[] nodes = new String[CHUNK];
    final String[] whats = new String[CHUNK];
    int used;
  }

  private TraceBuffer(long maxChunks) {
    this.maxChunks = maxChunks;
  }

  /** Creates a buffer that retains every record. */
  public static TraceBuffer whole() {
    return new TraceBuffer(Long.MAX_VALUE);
  }

  /**
   * Creates a buffer that retains the latest records and all checkpoints.
   *
   * @param records minimum number to retain, exceeded by at most 4096; 0 retains none
   */
  public static TraceBuffer lastOf(long records) {
    return new TraceBuffer(records == 0 ? 0 : (records + CHUNK - 1) / CHUNK + 1);
  }

  @Override
  public boolean onlyRecords() {
    return true;
  }

  @Override
  public void recorded(
      long number, long timeNanos, String node, String what, long detail, long hashNow) {
    length = number;
    hash = hashNow;
    if (number % EVERY == 0) {
      checkpoint(hashNow);
    }
    if (maxChunks == 0) {
      firstKept = number + 1;
      return;
    }
    if (open == null || open.used == CHUNK) {
      open = nextChunk();
    }
    int place = open.used++;
    open.times[place] = timeNanos;
    open.details[place] = detail;
    open.hashes[place] = hashNow;
    open.nodes[place] = node;
    open.whats[place] = what;
  }

  private Chunk nextChunk() {
    if (chunks.size() == maxChunks) {
      spare.add(chunks.removeFirst());
      firstKept += CHUNK;
    }
    Chunk next = spare.isEmpty() ? new Chunk() : spare.poll();
    next.used = 0;
    chunks.add(next);
    return next;
  }

  private void checkpoint(long value) {
    int count = (int) (length / EVERY);
    if (count > checkpoints.length) {
      checkpoints = Arrays.copyOf(checkpoints, checkpoints.length * 2);
    }
    checkpoints[count - 1] = value;
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public long hash() {
    return hash;
  }

  @Override
  public int checkpoints() {
    return (int) (length / EVERY);
  }

  @Override
  public long checkpoint(int index) {
    if (index >= checkpoints()) {
      throw new IndexOutOfBoundsException(
          "checkpoint " + index + " of a trace with " + checkpoints());
    }
    return checkpoints[index];
  }

  @Override
  public long firstKept() {
    return firstKept;
  }

  @Override
  public Optional<TraceRecord> at(long number) {
    if (number < firstKept || number > length) {
      return Optional.empty();
    }
    long index = number - firstKept;
    Chunk chunk = chunks.get((int) (index / CHUNK));
    int place = (int) (index % CHUNK);
    return Optional.of(
        new TraceRecord(
            number,
            chunk.times[place],
            chunk.nodes[place],
            chunk.whats[place],
            chunk.details[place],
            chunk.hashes[place]));
  }

  /** Returns the retained records from the given number on. */
  public List<TraceRecord> from(long number) {
    var records = new ArrayList<TraceRecord>();
    for (long next = Math.max(number, firstKept); next <= length; next++) {
      records.add(at(next).orElseThrow());
    }
    return records;
  }
}
