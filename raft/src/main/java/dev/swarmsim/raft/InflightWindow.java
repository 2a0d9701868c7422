package dev.swarmsim.raft;

/**
 * Flow control for one follower: the last index and size of each append in flight, oldest first.
 *
 * <p>If the network reorders messages, the follower rejects most of a full window, and each
 * rejection would resend all of it. To avoid such a storm, a rejection halves the window and each
 * acknowledgement widens it by one, as in TCP.
 */
final class InflightWindow {
  private final int limit;
  private final long limitBytes;
  private long[] lastIndexes;
  private long[] bytes;

  /** Current limit on appends in flight. */
  private int width;

  private int head;
  private int size;
  private long sumBytes;

  /**
   * Creates an empty window.
   *
   * @param limit maximum number of appends in flight, at least 1
   * @param limitBytes entry bytes in flight at which the window is full
   */
  InflightWindow(int limit, long limitBytes) {
    this.limit = limit;
    this.limitBytes = limitBytes;
    this.width = limit;
    int slots = Math.min(limit, 16);
    this.lastIndexes = new long[slots];
    this.bytes = new long[slots];
  }

  boolean full() {
    return size >= width || sumBytes >= limitBytes;
  }

  int size() {
    return size;
  }

  void sent(long lastIndex, long entryBytes) {
    if (full()) {
      throw new IllegalStateException(
          "the window is full: %d appends of %d bytes, limits %d and %d"
              .formatted(size, sumBytes, width, limitBytes));
    }
    if (size == lastIndexes.length) {
      grow();
    }
    int slot = (head + size) % lastIndexes.length;
    lastIndexes[slot] = lastIndex;
    bytes[slot] = entryBytes;
    sumBytes += entryBytes;
    size++;
  }

  /** Removes the appends that the match index acknowledges. */
  void acknowledged(long match) {
    while (size > 0 && lastIndexes[head] <= match) {
      sumBytes -= bytes[head];
      head = (head + 1) % lastIndexes.length;
      size--;
      width = Math.min(limit, width + 1);
    }
  }

  /** Clears and halves the window after a rejection: the other appends in flight will fail too. */
  void rejected() {
    clear();
    width = Math.max(1, width / 2);
  }

  void clear() {
    head = 0;
    size = 0;
    sumBytes = 0;
  }

  private void grow() {
    int slots = Math.min(limit, lastIndexes.length * 2);
    lastIndexes = inOrder(lastIndexes, slots);
    bytes = inOrder(bytes, slots);
    head = 0;
  }

  private long[] inOrder(long[] ring, int slots) {
    long[] larger = new long[slots];
    for (int i = 0; i < size; i++) {
      larger[i] = ring[(head + i) % ring.length];
    }
    return larger;
  }
}
