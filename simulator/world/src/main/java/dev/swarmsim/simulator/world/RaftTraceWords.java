package dev.swarmsim.simulator.world;

import dev.swarmsim.raft.Input;

/**
 * Words for what happens to a Raft member, as the trace hash takes them. They are data in stored
 * traces: they stay as they are when a class gets another name.
 */
final class RaftTraceWords {
  private RaftTraceWords() {}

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
