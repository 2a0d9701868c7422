package dev.swarmsim.raft.host;

import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.MemberId;

/**
 * Stops a member whose log is not the one with which it has taken part in its group, because its
 * disk was replaced, wiped, rolled back or not mounted. Its votes may be lost too, so it can rejoin
 * only with its own disk or with a new id.
 */
public final class LostLogException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final String REPLACE =
      "remove it from the group, empty its storage and add it under a new id; if the group has no"
          + " leader for that, force a new cluster from the member with the best log";
  private static final String MOUNT_OR_REPLACE =
      "if its data still exists, as on a volume that is not mounted, start it with that; otherwise "
          + REPLACE;

  private LostLogException(String message) {
    super(message);
  }

  static LostLogException otherDirectory(MemberId member) {
    return lost(member, "the group knows this member with another directory");
  }

  static LostLogException deleted(MemberId member) {
    return lost(member, "it has run before, but its directory has no raft/log-*.wal");
  }

  static LostLogException earlierRelease(MemberId member, MemberId other) {
    return lost(
        member,
        "its directory is empty, and member %s has run an election with an earlier release, which does not record who took part"
            .formatted(other));
  }

  static LostLogException shortened(MemberId member, long known, long held) {
    return lost(
        member,
        "it acknowledged entries up to index %d, but its log ends at %d".formatted(known, held));
  }

  static LostLogException otherGroup(MemberId member, MemberId other) {
    return diverged(
        member,
        other,
        "they belong to two groups that were founded separately, as after a start on empty"
            + " directories");
  }

  static LostLogException contradicted(MemberId member, MemberId leader, LogPosition theirs) {
    return diverged(
        member,
        leader,
        "that leader has entry %d of term %d, which contradicts what this member has committed"
            .formatted(theirs.index(), theirs.term()));
  }

  private static LostLogException lost(MemberId member, String evidence) {
    return new LostLogException(
        "member %s has lost its log: %s; %s".formatted(member, evidence, MOUNT_OR_REPLACE));
  }

  private static LostLogException diverged(MemberId member, MemberId other, String evidence) {
    return new LostLogException(
        "member %s has another history than member %s: %s; keep a copy of this member's directory, which may have commands that the others lack, then %s"
            .formatted(member, other, evidence, REPLACE));
  }
}
