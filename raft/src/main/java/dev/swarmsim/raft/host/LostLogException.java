package dev.swarmsim.raft.host;

import dev.swarmsim.raft.MemberId;

/**
 * Thrown when a member lacks entries that it has acknowledged, because its disk was replaced, wiped
 * or rolled back. Its votes may be lost too, so it stops. It can rejoin only with a new id.
 */
public final class LostLogException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  LostLogException(MemberId member, long known, long held) {
    super(
        ("member %s has lost its log: it acknowledged entries up to index %d, but its log ends at"
                + " %d; remove it from the group, empty its storage and add it under a new id")
            .formatted(member, known, held));
  }
}
