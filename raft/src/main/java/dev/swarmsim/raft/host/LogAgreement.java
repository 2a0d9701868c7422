package dev.swarmsim.raft.host;

import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.LogView;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;

/**
 * Compares a leader's messages with what a member has acknowledged and committed. The core takes
 * their agreement for granted (Raft §5.4), so it would go on with another state than the leader's.
 */
final class LogAgreement {
  private LogAgreement() {}

  /**
   * Checks a message before the core receives it.
   *
   * @throws LostLogException if the logs contradict each other
   */
  static void check(RaftNode raft, MemberId from, Message message) {
    if (message.term() < raft.term()) {
      // An earlier leader may have entries that a later one has replaced.
      return;
    }
    LogView log = raft.log();
    if (message instanceof Message.AppendRequest append) {
      // One position is enough: logs that match there are identical before it (§5.3).
      long committed = log.commitIndex() - append.previous().index();
      if (committed >= 0) {
        int count = (int) Math.min(committed, append.entries().size());
        compare(
            raft,
            from,
            count == 0 ? append.previous() : append.entries().get(count - 1).position());
      }
    } else if (message instanceof Message.SnapshotChunk chunk) {
      compare(raft, from, chunk.last());
    } else if (message instanceof Message.Heartbeat heartbeat
        && heartbeat.commit() > log.lastIndex()) {
      // The leader caps that index at what this member has acknowledged as durable.
      throw LostLogException.shortened(raft.id(), heartbeat.commit(), log.lastIndex());
    }
  }

  private static void compare(RaftNode raft, MemberId leader, LogPosition theirs) {
    if (contradicts(raft.log(), theirs)) {
      throw LostLogException.contradicted(raft.id(), leader, theirs);
    }
  }

  /** Outside the committed entries that the log still has, only the order of the terms is known. */
  private static boolean contradicts(LogView log, LogPosition theirs) {
    long compacted = log.firstIndex() - 1;
    if (theirs.index() < compacted) {
      return theirs.term() > log.termAt(compacted);
    }
    if (theirs.index() > log.commitIndex()) {
      return theirs.term() < log.termAt(log.commitIndex());
    }
    return theirs.term() != log.termAt(theirs.index());
  }
}
