package dev.swarmsim.simulator.swarm.world.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.scheduler.model.StoreActions;
import dev.swarmsim.scheduler.store.StoreChanges;
import java.util.Arrays;

/**
 * Cache of parsed log entries, shared by all managers of a world. Every manager applies the same
 * entries, and replays them after a restart. Parsed transactions are immutable, so sharing them is
 * safe.
 */
public final class TransactionCache {
  private static final int MAX_ENTRIES = 1 << 14;

  // By log index, modulo the length. A slot may hold an entry of another term or Raft group.
  private ByteString[] entries = new ByteString[64];
  private StoreChanges[] changes = new StoreChanges[entries.length];

  /**
   * Returns the transaction in the entry at a log index.
   *
   * @throws IllegalStateException if the entry cannot be parsed
   */
  public StoreChanges of(long index, ByteString entry) {
    ByteString known = entries[slot(index)];
    if (known == null || !equal(known, entry)) {
      put(index, entry, read(entry));
    }
    return changes[slot(index)];
  }

  /** Caches the transaction that an entry was serialized from, to avoid parsing it. */
  public void put(long index, ByteString entry, StoreActions actions) {
    while (index >= entries.length && entries.length < MAX_ENTRIES) {
      entries = Arrays.copyOf(entries, 2 * entries.length);
      changes = Arrays.copyOf(changes, entries.length);
    }
    changes[slot(index)] = StoreChanges.of(actions);
    entries[slot(index)] = entry;
  }

  private int slot(long index) {
    return (int) index & (entries.length - 1);
  }

  /** Compares as buffers, which is vectorized, unlike {@code ByteString.equals}. */
  @SuppressWarnings("ReferenceEquality") // A shortcut: the direct wire shares the bytes.
  static boolean equal(ByteString one, ByteString other) {
    return one == other || one.asReadOnlyByteBuffer().equals(other.asReadOnlyByteBuffer());
  }

  private static StoreActions read(ByteString entry) {
    try {
      return StoreActions.parseFrom(entry);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("cannot parse a committed entry", e);
    }
  }
}
