package dev.swarmsim.raft.watch;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Effect.Role;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.LogView;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import java.util.List;
import java.util.function.Consumer;

/**
 * Checks each step of a member against Raft's rules and reports violations.
 *
 * <p>The consequences of a violation, such as two leaders or diverged logs, can take very rare
 * timing to appear; the violating step is visible immediately. The rules are implemented from the
 * paper, independently of the member's code.
 *
 * <p>Create one instance per start of a member and pass it every step. Not thread-safe.
 */
public final class StepWatch {
  private final Consumer<String> breaches;
  private final LeadershipWatch leadership;
  private boolean started;
  private Role role = Role.FOLLOWER;
  private long term;
  private long commitIndex;
  private long lastIndex;
  private long lastTerm;

  /**
   * Creates a checker for a member that has not taken its first step.
   *
   * @param breaches receives each violation with its section of the paper, such as "acts upon a
   *     message of term 3 in term 5 (§5.1)"
   */
  public StepWatch(Consumer<String> breaches) {
    this.breaches = breaches;
    this.leadership = new LeadershipWatch(breaches);
  }

  /**
   * Checks one step.
   *
   * @param raft the member after the step
   * @param effects the effects of the step
   */
  public void stepped(RaftNode raft, Input input, List<Effect> effects) {
    // The first step emits the recovered state regardless of its input.
    if (started) {
      if (input instanceof Input.Received received) {
        received(raft, received.message(), effects);
      }
      if (role == Role.LEADER && raft.role() == Role.LEADER) {
        checkLeader(raft, effects);
      }
    }
    leadership.stepped(raft, input, effects);
    started = true;
    role = raft.role();
    term = raft.term();
    commitIndex = raft.commitIndex();
    lastIndex = raft.log().lastIndex();
    lastTerm = raft.log().termAt(lastIndex);
  }

  private void received(RaftNode raft, Message message, List<Effect> effects) {
    if (message.term() < term) {
      checkStale(raft, message, effects);
    } else if (message instanceof Message.AppendRequest append && raft.role() == Role.FOLLOWER) {
      checkAppend(raft, append, effects);
    } else if (message instanceof Message.SnapshotChunk chunk) {
      checkSnapshot(raft, chunk);
    }
  }

  /** Checks that a message with an older term causes at most a reply (§5.1). */
  private void checkStale(RaftNode raft, Message message, List<Effect> effects) {
    boolean writes = !effects.isEmpty() && effects.getFirst() instanceof Effect.Persist;
    if (writes || raft.role() != role || raft.commitIndex() != commitIndex) {
      breaches.accept(
          "acts upon a message of term %d in term %d (§5.1)".formatted(message.term(), term));
    }
  }

  /** Checks that a follower commits and acknowledges only what the request covers (figure 2). */
  private void checkAppend(RaftNode raft, Message.AppendRequest append, List<Effect> effects) {
    long covered = append.previous().index() + append.entries().size();
    if (raft.commitIndex() > Math.max(commitIndex, covered)) {
      breaches.accept(
          "commits up to entry %d by a request that covers %d (figure 2)"
              .formatted(raft.commitIndex(), covered));
    }
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send send
          && send.message() instanceof Message.AppendAccepted accepted
          && accepted.match() > Math.max(raft.commitIndex(), covered)) {
        breaches.accept(
            "accepts entries up to %d by a request that covers %d (§5.3)"
                .formatted(accepted.match(), covered));
      }
    }
  }

  /**
   * Checks that entries after a snapshot are kept if the log has its last entry (§7), which is
   * certain if the log ends later in the same term.
   */
  private void checkSnapshot(RaftNode raft, Message.SnapshotChunk chunk) {
    boolean had = lastTerm == chunk.last().term() && lastIndex > chunk.last().index();
    if (had && raft.log().lastIndex() < lastIndex) {
      breaches.accept(
          "drops entries %d to %d for a snapshot up to %d (§7)"
              .formatted(raft.log().lastIndex() + 1, lastIndex, chunk.last().index()));
    }
  }

  private void checkLeader(RaftNode leader, List<Effect> effects) {
    if (leader.commitIndex() > commitIndex) {
      checkCommit(leader);
    }
    if (!effects.isEmpty() && effects.getFirst() instanceof Effect.Persist persist) {
      for (Entry entry : persist.entries()) {
        if (entry.payload() instanceof Entry.Membership) {
          checkMembershipChange(leader, entry.index());
        }
      }
    }
  }

  /** Checks that a leader commits older entries only through an entry of its own term (§5.4.2). */
  private void checkCommit(RaftNode leader) {
    long last = leader.log().termAt(leader.commitIndex());
    if (last != leader.term()) {
      breaches.accept(
          "commits entry %d of term %d by counting, in term %d (§5.4.2)"
              .formatted(leader.commitIndex(), last, leader.term()));
    }
  }

  /**
   * Checks that a membership change waits until the previous change and an entry of the leader's
   * term are committed (dissertation §4.1; Ongaro on raft-dev, 2015-07).
   */
  private void checkMembershipChange(RaftNode leader, long index) {
    LogView log = leader.log();
    if (log.termAt(leader.commitIndex()) != leader.term()) {
      breaches.accept(
          "changes the membership before anything of its term %d is committed (dissertation §4.1)"
              .formatted(leader.term()));
    }
    for (long i = leader.commitIndex() + 1; i < index; i++) {
      if (log.entryAt(i).payload() instanceof Entry.Membership) {
        breaches.accept(
            "changes the membership while the change of entry %d is not committed (dissertation §4.1)"
                .formatted(i));
      }
    }
  }
}
