package dev.swarmsim.simulator.world.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.scheduler.model.StoreActions;
import java.util.Arrays;

/**
 * Cache of parsed log entries, shared by all managers of a world. Every manager applies the same
 * entries, and replays them after a restart. Parsed transactions are immutable, so sharing them is
 * safe.
 */
public final class TransactionCache {
  private static final int MAX_ENTRIES = 1 << 14;

  private record Parsed(ByteString bytes, StoreActions actions) {}

  /** By log index, modulo the length. A slot may hold an entry of another term or Raft group. */
  private Parsed[] slots = new Parsed[64];

  /**
   * Returns the transaction in the entry at a log index.
   *
   * @throws IllegalStateException if the entry cannot be parsed
   */
  public StoreActions of(long index, ByteString entry) {
    Parsed known = slots[slot(index)];
    if (known != null && equal(known.bytes(), entry)) {
      return known.actions();
    }
    StoreActions actions = read(entry);
    put(index, entry, actions);
    return actions;
  }

  /** Caches the transaction that an entry was serialized from, to avoid parsing it. */
  public void put(long index, ByteString entry, StoreActions actions) {
    while (index >= slots.length && slots.length < MAX_ENTRIES) {
      slots = Arrays.copyOf(slots, 2 * slots.length);
    }
    slots[slot(index)] = new Parsed(entry, actions);
  }

  private int slot(long index) {
    return (int) index & (slots.length - 1);
  }

  /** Compares as buffers, which is vectorized, unlike {@code ByteString.equals}. */
  @SuppressWarnings("ReferenceEquality") // A shortcut: the direct wire shares the bytes.
  private static boolean equal(ByteString one, ByteString other) {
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
