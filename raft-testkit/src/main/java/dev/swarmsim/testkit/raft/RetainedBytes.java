package dev.swarmsim.testkit.raft;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.session.SessionUpkeep;
import java.util.List;
import java.util.function.Consumer;

/** Checks that one start of a member keeps its log and its results within their limits. */
final class RetainedBytes {
  /** What {@code maxResultBytes} counts for a command besides its result. */
  private static final long COMMAND_BYTES = 128;

  private final String member;
  private final RaftServer server;
  private final Consumer<GroupFinding> findings;

  /** The end of the recovered log, whose size a member learns only as it applies it. */
  private final long recoveredIndex;

  RetainedBytes(String member, RaftServer server, Consumer<GroupFinding> findings) {
    this.member = member;
    this.server = server;
    this.findings = findings;
    this.recoveredIndex = server.status().lastIndex();
  }

  /** Checks a step in which the member accepts a client's command. */
  void stepped(RaftNode raft, Input input, List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof Effect.Accepted accepted
          && input instanceof Input.Propose proposal
          && SessionUpkeep.decode(proposal.commands().getFirst()).isEmpty()) {
        checkLog(raft, accepted.position().index() + accepted.count() - 2);
      }
    }
  }

  /** The entries before the last command must have left room, even if all were empty. */
  private void checkLog(RaftNode raft, long lastBefore) {
    long entries = lastBefore - raft.log().snapshotPosition().index();
    long limit = server.options().maxLogBytes();
    if (server.status().appliedIndex()
            >= Math.max(recoveredIndex, raft.log().snapshotPosition().index())
        && entries * RaftNode.ENTRY_HEAP_BYTES >= limit) {
      found(
          "accepts a command after %d entries, although maxLogBytes is %d"
              .formatted(entries, limit));
    }
  }

  /** Checks the heap between two events. Entries that are not applied cannot be evicted. */
  void checkHeap(RaftNode raft) {
    long limit = server.options().logCacheBytes();
    if (raft.cachedBytes() > Math.max(limit, raft.unappliedBytes())) {
      found(
          "keeps %d bytes of entries in its heap, although logCacheBytes is %d"
              .formatted(raft.cachedBytes(), limit));
    }
  }

  /**
   * Checks the results between two events.
   *
   * @param commands how many commands a member may have to recognize, even without their results
   */
  void checkResults(SessionMachine sessions, long commands) {
    long limit = server.options().maxResultBytes();
    if (sessions.cachedResultBytes() > Math.max(limit, commands * COMMAND_BYTES)) {
      found(
          "keeps %d bytes of results, although maxResultBytes is %d"
              .formatted(sessions.cachedResultBytes(), limit));
    }
  }

  private void found(String text) {
    findings.accept(new GroupFinding(GroupFinding.RETAINED_BYTES, member + " " + text));
  }
}
