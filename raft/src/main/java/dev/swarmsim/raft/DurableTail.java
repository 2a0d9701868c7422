package dev.swarmsim.raft;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks how much of the log is durable. Entries can be replaced while their write is in flight;
 * such a write then counts only for the entries that are still in the log.
 */
final class DurableTail {
  private static final class Write {
    private final long number;
    private long lastIndex;

    private Write(long number, long lastIndex) {
      this.number = number;
      this.lastIndex = lastIndex;
    }
  }

  private final Deque<Write> inFlight = new ArrayDeque<>();
  private long index;

  DurableTail(long index) {
    this.index = index;
  }

  /** Returns the last durable index of the current log. */
  long index() {
    return index;
  }

  void writing(long number, long lastIndex) {
    inFlight.addLast(new Write(number, lastIndex));
  }

  void persisted(long number) {
    while (!inFlight.isEmpty() && inFlight.peekFirst().number <= number) {
      index = Math.max(index, inFlight.removeFirst().lastIndex);
    }
  }

  /** Records that the entries from this index on were removed. */
  void truncatedFrom(long from) {
    index = Math.min(index, from - 1);
    for (Write write : inFlight) {
      write.lastIndex = Math.min(write.lastIndex, from - 1);
    }
  }
}
