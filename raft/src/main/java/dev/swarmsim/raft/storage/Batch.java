package dev.swarmsim.raft.storage;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.HardState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Buffered writes that will be written as one record. */
final class Batch {
  private Optional<HardState> hardState = Optional.empty();
  private final List<Entry> entries = new ArrayList<>();
  private boolean checkpoint;

  /** Returns whether there is nothing to write. */
  boolean isEmpty() {
    return !checkpoint && hardState.isEmpty() && entries.isEmpty();
  }

  /** Merges the next write into the batch. */
  void add(Effect.Persist write) {
    if (checkpoint) {
      return;
    }
    if (write.hardState().isPresent()) {
      hardState = write.hardState();
    }
    if (!write.entries().isEmpty()) {
      dropFrom(write.entries().getFirst().index());
      entries.addAll(write.entries());
    }
  }

  /** Turns the batch into a checkpoint of the whole log until it is cleared. */
  void becomeCheckpoint() {
    checkpoint = true;
  }

  boolean isCheckpoint() {
    return checkpoint;
  }

  /** Returns the record to write; {@code image} must already include the batch. */
  RecordBody body(LogImage image) {
    return checkpoint ? image.checkpoint() : new RecordBody(hardState, entries, Optional.empty());
  }

  void clear() {
    hardState = Optional.empty();
    entries.clear();
    checkpoint = false;
  }

  private void dropFrom(long index) {
    if (!entries.isEmpty()) {
      long keep = Math.max(0, index - entries.getFirst().index());
      if (keep < entries.size()) {
        entries.subList((int) keep, entries.size()).clear();
      }
    }
  }
}
