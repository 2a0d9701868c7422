package dev.swarmsim.simulator.machine.disk;

import java.util.Arrays;

/**
 * An unbounded array of bytes that are zero until they are written. It is kept in pages, so growing
 * copies nothing, and the space that a log preallocates takes no memory.
 */
final class SparseBytes {
  private static final int PAGE_BYTES = 4096;

  /** A page that was never written is null. */
  private byte[][] pages = {};

  private int end;

  static SparseBytes of(byte[] bytes) {
    var sparse = new SparseBytes();
    sparse.write(0, bytes, bytes.length);
    return sparse;
  }

  /** Returns an offset from which all bytes are zero. */
  int end() {
    return end;
  }

  /** Writes the first {@code count} bytes. */
  void write(int offset, byte[] bytes, int count) {
    for (int done = 0; done < count; ) {
      int at = offset + done;
      int part = inPage(at, offset + count);
      System.arraycopy(bytes, done, page(at / PAGE_BYTES), at % PAGE_BYTES, part);
      done += part;
      end = Math.max(end, at + part);
    }
  }

  /** Returns a copy of a range. */
  byte[] read(int from, int to) {
    byte[] bytes = new byte[to - from];
    int last = Math.min(to, end);
    for (int at = from; at < last; at += inPage(at, last)) {
      byte[] page = pages[at / PAGE_BYTES];
      if (page != null) {
        System.arraycopy(page, at % PAGE_BYTES, bytes, at - from, inPage(at, last));
      }
    }
    return bytes;
  }

  /** Sets a range to zeros. */
  void clear(int from, int to) {
    int last = Math.min(to, end);
    for (int at = from; at < last; at += inPage(at, last)) {
      byte[] page = pages[at / PAGE_BYTES];
      if (page != null) {
        Arrays.fill(page, at % PAGE_BYTES, at % PAGE_BYTES + inPage(at, last), (byte) 0);
      }
    }
    if (to >= end) {
      end = Math.min(end, from);
    }
  }

  /** Returns how many bytes of a range are in the page of its first. */
  private static int inPage(int from, int to) {
    return Math.min(to - from, PAGE_BYTES - from % PAGE_BYTES);
  }

  private byte[] page(int number) {
    if (number >= pages.length) {
      pages = Arrays.copyOf(pages, 2 * number + 1);
    }
    if (pages[number] == null) {
      pages[number] = new byte[PAGE_BYTES];
    }
    return pages[number];
  }
}
