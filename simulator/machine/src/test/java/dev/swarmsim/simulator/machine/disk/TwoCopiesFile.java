package dev.swarmsim.simulator.machine.disk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A simple model of a file: the durable bytes, the clean cached bytes, and the later changes, which
 * are applied again for each read.
 */
final class TwoCopiesFile {
  private byte[] durable = {};
  private byte[] clean = {};
  private final List<Change> unsynced = new ArrayList<>();

  /** A write of bytes, or a truncation if there are none. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Change(int offset, byte[] bytes) {
    byte[] on(byte[] file) {
      if (bytes == null) {
        return Arrays.copyOf(file, offset);
      }
      byte[] changed = Arrays.copyOf(file, Math.max(file.length, offset + bytes.length));
      System.arraycopy(bytes, 0, changed, offset, bytes.length);
      return changed;
    }
  }

  byte[] content() {
    return changed(clean, unsynced.size());
  }

  void write(int offset, byte[] bytes) {
    unsynced.add(new Change(offset, bytes.clone()));
  }

  void truncate(int length) {
    unsynced.add(new Change(length, null));
  }

  void sync() {
    byte[] cached = content();
    durable = changed(durable, unsynced.size());
    clean = cached;
    unsynced.clear();
  }

  void failSync() {
    clean = content();
    unsynced.clear();
  }

  void loseUnsynced() {
    settle(durable);
  }

  void keepUnsynced() {
    settle(changed(durable, unsynced.size()));
  }

  void tear(RandomGenerator random) {
    if (unsynced.isEmpty()) {
      settle(durable);
      return;
    }
    int kept = random.nextInt(unsynced.size() + 1);
    byte[] left = changed(durable, kept);
    if (kept < unsynced.size() && unsynced.get(kept).bytes() != null) {
      Change torn = unsynced.get(kept);
      int survived = random.nextInt(torn.bytes().length + 1);
      if (survived > 0) {
        left = new Change(torn.offset(), Arrays.copyOf(torn.bytes(), survived)).on(left);
      }
    }
    settle(left);
  }

  void flipBit(int offset, int bit) {
    byte flipped = (byte) (1 << bit);
    for (byte[] copy : List.of(durable, clean)) {
      if (offset < copy.length) {
        copy[offset] ^= flipped;
      }
    }
    for (Change change : unsynced) {
      int place = offset - change.offset();
      if (change.bytes() != null && place >= 0 && place < change.bytes().length) {
        change.bytes()[place] ^= flipped;
      }
    }
  }

  private byte[] changed(byte[] before, int changes) {
    byte[] file = before.clone();
    for (Change change : unsynced.subList(0, changes)) {
      file = change.on(file);
    }
    return file;
  }

  private void settle(byte[] content) {
    durable = content;
    clean = content.clone();
    unsynced.clear();
  }
}
