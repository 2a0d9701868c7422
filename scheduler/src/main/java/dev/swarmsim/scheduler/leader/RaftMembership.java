package dev.swarmsim.scheduler.leader;

import dev.swarmsim.scheduler.model.ControlError;
import java.util.List;
import java.util.function.Consumer;

/** Asynchronous changes to the membership of the Raft group. */
interface RaftMembership {
  /** Adds a node to the Raft group. */
  void add(String nodeId, String address, Consumer<Result> done);

  /** Changes the address of a member. */
  void move(Member member, String address, Consumer<Result> done);

  /** Removes a member from the Raft group. */
  void remove(Member member, Consumer<Result> done);

  /** Transfers leadership to the first of these members that can take over, if any. */
  void transferLeadership(List<Member> targets);

  /** Outcome of a membership change. */
  sealed interface Result {
    /** The change is committed. */
    record Changed(long raftId) implements Result {}

    /** The change was rejected, or leadership was lost. */
    record Rejected(ControlError error) implements Result {}
  }
}
