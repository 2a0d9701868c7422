package dev.swarmsim.simulator.machine.check;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.ElectionRules;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import java.util.List;

/** Tracks the legitimate reasons why a connected majority takes long to elect a leader. */
final class ElectionDelays {
  /**
   * The unfinished writes of a manager.
   *
   * @param number the last of them
   * @param slowNanos the time from which the current sync counts as slow: one tick after its start
   */
  private record Writes(long number, long slowNanos) {}

  private final PerNode<Writes> unfinished;
  private long diskWaitNanos = -1;
  private long timerRestartedNanos = -1;

  ElectionDelays(RaftHistory history) {
    this.unfinished = history.perNode();
  }

  void started(String node) {
    unfinished.put(node, null);
  }

  void stepped(RaftStep step) {
    RaftNode raft = step.raft();
    long slowNanos = step.timeNanos() + raft.config().tickNanos();
    if (step.input() instanceof Input.Persisted(long number)) {
      Writes writes = unfinished.get(step.node());
      if (writes != null && writes.slowNanos() < step.timeNanos()) {
        diskWaitNanos = step.timeNanos();
      }
      boolean more = writes != null && writes.number() > number;
      unfinished.put(step.node(), more ? new Writes(writes.number(), slowNanos) : null);
    }
    if (!step.effects().isEmpty()
        && step.effects().getFirst() instanceof Effect.Persist write
        && write.sync()) {
      Writes earlier = unfinished.get(step.node());
      unfinished.put(
          step.node(),
          new Writes(write.number(), earlier == null ? slowNanos : earlier.slowNanos()));
    }
    if (raft.config().electionRules() == ElectionRules.ETCD
        && step.input() instanceof Input.Received(var from, Message.VoteRequest request)
        && request.term() == raft.term()
        && request.tip().compareTo(raft.log().last()) < 0) {
      timerRestartedNanos = step.timeNanos();
    }
  }

  /** Returns when a manager last waited for a slow or stalled disk; -1 if none did. */
  long lastDiskWaitNanos(long nowNanos, List<String> liveMembers) {
    boolean waiting =
        liveMembers.stream()
            .map(unfinished::get)
            .anyMatch(writes -> writes != null && writes.slowNanos() < nowNanos);
    if (waiting) {
      diskWaitNanos = nowNanos;
    }
    return diskWaitNanos;
  }

  /** Returns whether a candidate with an outdated log has restarted a voter's timer since then. */
  boolean disruptedSince(long timeNanos) {
    return timerRestartedNanos >= timeNanos;
  }
}
