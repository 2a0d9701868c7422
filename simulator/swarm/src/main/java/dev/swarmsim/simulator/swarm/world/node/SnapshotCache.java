package dev.swarmsim.simulator.swarm.world.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import java.util.ArrayDeque;

/**
 * Cache of the latest store snapshots with their bytes, shared by all managers of a world. They
 * mostly take a snapshot at the same index, and restore one that a manager has just taken.
 */
public final class SnapshotCache {
  private static final int KEPT = 3;

  private record Encoded(StoreSnapshot snapshot, ByteString bytes) {}

  /** The newest first. */
  private final ArrayDeque<Encoded> latest = new ArrayDeque<>();

  /** Serializes a snapshot. Comparing is quick, because managers share the objects in it. */
  public ByteString encode(StoreSnapshot snapshot) {
    for (Encoded known : latest) {
      if (known.snapshot().equals(snapshot)) {
        return known.bytes();
      }
    }
    return keep(new Encoded(snapshot, snapshot.toByteString())).bytes();
  }

  /**
   * Parses a snapshot.
   *
   * @throws IllegalStateException if it is invalid
   */
  public StoreSnapshot decode(ByteString bytes) {
    for (Encoded known : latest) {
      if (TransactionCache.equal(known.bytes(), bytes)) {
        return known.snapshot();
      }
    }
    try {
      return keep(new Encoded(StoreSnapshot.parseFrom(bytes), bytes)).snapshot();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("cannot parse the store snapshot", e);
    }
  }

  private Encoded keep(Encoded encoded) {
    if (latest.size() == KEPT) {
      latest.removeLast();
    }
    latest.addFirst(encoded);
    return encoded;
  }
}
