package dev.swarmsim.simulator.world;

import dev.swarmsim.raft.Input;

/**
 * Names of Raft inputs in the trace. They are hashed and stored, so they must not change when a
 * class is renamed.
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
