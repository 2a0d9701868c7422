package dev.swarmsim.simulator.machine.disk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Inode of one file: its content and an undo log of unsynced changes. A sync, which is frequent,
 * only clears the log; a crash, which is rare, applies it.
 *
 * <p>After a failed sync, the cached and the durable content are separate copies until they are
 * equal again. As on Linux, the cache then counts as clean, so the affected data only becomes
 * durable if it is written again.
 */
final class SimFile {
  private static final byte[] NO_BYTES = {};

  private SparseBytes content = new SparseBytes();
  private int length;
  private final List<Change> unsynced = new ArrayList<>();

  /**
   * Durable content, without the changes in {@link #unsynced}. Present only after a failed sync.
   */
  private Optional<byte[]> platter = Optional.empty();

  private Loss forgotten = Loss.NONE;

  /**
   * Undo record for a write or truncation.
   *
   * @param write true for a write, false for a truncation
   * @param offset where the change begins
   * @param bytes number of bytes written or removed
   * @param lengthBefore previous file length
   * @param before previous content of the range, which may omit trailing zeros
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared, and the array is not shared.
  private record Change(boolean write, int offset, int bytes, int lengthBefore, byte[] before) {
    /** Returns this record with bits of one byte flipped, if the byte existed before the change. */
    Change flipped(int at, int bits) {
      int place = at - offset;
      if (place < 0 || place >= bytes || at >= lengthBefore) {
        return this;
      }
      byte[] flipped = Arrays.copyOf(before, Math.max(before.length, place + 1));
      flipped[place] = (byte) (flipped[place] ^ bits);
      return new Change(write, offset, bytes, lengthBefore, flipped);
    }
  }

  /** Writes and bytes that a file lost in a crash. */
  record Loss(long writes, long bytes) {
    static final Loss NONE = new Loss(0, 0);

    Loss plus(Loss other) {
      return new Loss(writes + other.writes, bytes + other.bytes);
    }
  }

  byte[] content() {
    return content.read(0, length);
  }

  int length() {
    return length;
  }

  /** Writes the first {@code count} bytes, then zeros. A gap before them reads as zeros. */
  void write(int offset, byte[] bytes, int count, int zeros) {
    int end = Math.addExact(offset, count + zeros);
    unsynced.add(new Change(true, offset, count + zeros, length, before(offset, end)));
    content.write(offset, bytes, count);
    content.clear(offset + count, end);
    length = Math.max(length, end);
  }

  void truncate(int newLength) {
    unsynced.add(
        new Change(false, newLength, length - newLength, length, before(newLength, length)));
    cut(newLength);
  }

  private byte[] before(int from, int to) {
    return from >= content.end() ? NO_BYTES : content.read(from, Math.min(to, content.end()));
  }

  /** Shortens the file and zeroes the rest, so that a later gap reads as zeros. */
  private void cut(int newLength) {
    content.clear(newLength, length);
    length = newLength;
  }

  void sync() {
    if (platter.isPresent()) {
      byte[] reached = withUnsynced(platter.get());
      boolean whole = Arrays.equals(reached, content());
      platter = whole ? Optional.empty() : Optional.of(reached);
      forgotten = whole ? Loss.NONE : forgotten;
    }
    unsynced.clear();
  }

  /** Fails a sync. Later syncs succeed without making the affected changes durable. */
  void failSync() {
    byte[] durable = platter.orElseGet(this::withoutUnsynced);
    forgotten = unsynced();
    unsynced.clear();
    platter = Optional.of(durable);
  }

  /** Returns what a crash would lose now. */
  Loss unsynced() {
    return forgotten.plus(lossFrom(0));
  }

  /** Rolls back to the durable content. */
  Loss loseUnsynced() {
    Loss loss = unsynced();
    undoFrom(0);
    crashed();
    return loss;
  }

  /** Crashes without losing the writes since the last sync. */
  Loss keepUnsynced() {
    Loss loss = forgotten;
    crashed();
    return loss;
  }

  /** Keeps a random prefix of the unsynced changes, the last write in it up to a random byte. */
  Loss tear(RandomGenerator random) {
    if (unsynced.isEmpty()) {
      return keepUnsynced();
    }
    int kept = random.nextInt(unsynced.size() + 1);
    Loss loss = forgotten.plus(lossFrom(kept));
    if (kept < unsynced.size() && unsynced.get(kept).write()) {
      Change torn = unsynced.get(kept);
      int survived = random.nextInt(torn.bytes() + 1);
      undoFrom(kept + 1);
      byte[] survivors = content.read(torn.offset(), torn.offset() + survived);
      undoFrom(kept);
      if (survived > 0) {
        write(torn.offset(), survivors, survived, 0);
        loss = new Loss(loss.writes(), loss.bytes() - survived);
      }
    } else {
      undoFrom(kept);
    }
    crashed();
    return loss;
  }

  /** Flips one bit in both the durable and the cached content. */
  void flipBit(int offset, int bit) {
    byte flipped = (byte) (1 << bit);
    byte[] cached = content.read(offset, offset + 1);
    cached[0] ^= flipped;
    content.write(offset, cached, 1);
    platter.filter(bytes -> offset < bytes.length).ifPresent(bytes -> bytes[offset] ^= flipped);
    unsynced.replaceAll(change -> change.flipped(offset, flipped));
  }

  private void undoFrom(int first) {
    for (int i = unsynced.size() - 1; i >= first; i--) {
      Change change = unsynced.remove(i);
      if (change.write()) {
        cut(change.lengthBefore());
        content.clear(change.offset(), change.offset() + change.bytes());
      }
      length = change.lengthBefore();
      content.write(change.offset(), change.before(), change.before().length);
    }
  }

  private Loss lossFrom(int first) {
    Loss loss = Loss.NONE;
    for (Change change : unsynced.subList(first, unsynced.size())) {
      if (change.write()) {
        loss = loss.plus(new Loss(1, change.bytes()));
      }
    }
    return loss;
  }

  /** Makes the cached content durable, except for data dropped by a failed sync. */
  private void crashed() {
    sync();
    platter.ifPresent(left -> {
      content = SparseBytes.of(left);
      length = left.length;
    });
    platter = Optional.empty();
    forgotten = Loss.NONE;
  }

  private byte[] withoutUnsynced() {
    byte[] cached = content();
    List<Change> changes = List.copyOf(unsynced);
    undoFrom(0);
    byte[] durable = content();
    content = SparseBytes.of(cached);
    length = cached.length;
    unsynced.addAll(changes);
    return durable;
  }

  /** Applies the unsynced changes to {@code bytes}, taking the data from the current content. */
  private byte[] withUnsynced(byte[] bytes) {
    byte[] changed = bytes;
    for (Change change : unsynced) {
      if (change.write()) {
        int end = Math.min(change.offset() + change.bytes(), length);
        changed = Arrays.copyOf(changed, Math.max(changed.length, end));
        int count = Math.max(0, end - change.offset());
        System.arraycopy(content.read(end - count, end), 0, changed, end - count, count);
      } else {
        changed = Arrays.copyOf(changed, change.offset());
      }
    }
    return changed;
  }
}
