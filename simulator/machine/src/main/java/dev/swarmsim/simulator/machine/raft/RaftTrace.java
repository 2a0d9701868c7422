package dev.swarmsim.simulator.machine.raft;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.machine.TraceHash;

/**
 * Records the events of Raft members in the trace. The names of inputs are hashed and stored, so
 * they must not change when a class is renamed.
 */
public final class RaftTrace {
  private RaftTrace() {}

  /** Records that a member starts from what its disk holds. */
  public static void started(TraceHash trace, long timeNanos, String node, DurableState durable) {
    trace.record(timeNanos, node, "starts", durable.entries().size());
  }

  /** Records a step. */
  public static void stepped(
      TraceHash trace, long timeNanos, String node, RaftNode raft, Input input) {
    trace.record(timeNanos, node, of(input), raft.term() * 31 + raft.log().lastIndex());
  }

  static String of(Input input) {
    return switch (input) {
      case Input.Received received -> "Received";
      case Input.Persisted persisted -> "Persisted";
      case Input.Woken woken -> "Woken";
      case Input.Propose propose -> "Propose";
      case Input.Read read -> "Read";
      case Input.Change change -> "Change";
      case Input.TransferLeadership transfer -> "TransferLeadership";
      case Input.ForgetLeader forget -> "ForgetLeader";
      case Input.SnapshotTaken snapshot -> "SnapshotTaken";
      case Input.Unreachable unreachable -> "Unreachable";
    };
  }
}
