package dev.swarmsim.simulator.world.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.scheduler.model.StoreActions;
import java.util.HashMap;
import java.util.Map;

/**
 * Cache of parsed log entries, shared by all managers of a world. Every manager applies the same
 * entries, and replays them after a restart. Parsed transactions are immutable, so sharing them is
 * safe.
 */
public final class TransactionCache {
  private static final int MAX_ENTRIES = 20_000;

  /** Looked up only, never iterated. */
  private final Map<ByteString, StoreActions> known = new HashMap<>();

  /**
   * Returns the transaction in an entry.
   *
   * @throws IllegalStateException if the entry cannot be parsed
   */
  public StoreActions of(ByteString entry) {
    StoreActions actions = known.get(entry);
    if (actions == null) {
      actions = read(entry);
      keep(entry, actions);
    }
    return actions;
  }

  /** Caches a transaction that a leader has just serialized, to avoid parsing it. */
  public void written(ByteString entry, StoreActions actions) {
    keep(entry, actions);
  }

  private void keep(ByteString entry, StoreActions actions) {
    if (known.size() == MAX_ENTRIES) {
      known.clear();
    }
    known.put(entry, actions);
  }

  private static StoreActions read(ByteString entry) {
    try {
      return StoreActions.parseFrom(entry);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("cannot parse a committed entry", e);
    }
  }
}
