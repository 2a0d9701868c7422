package dev.swarmsim.raft;

import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Duties of a host that real hosts have violated: when messages are sent, what a disk guarantees,
 * which client gets a result. Each member has one object; a planted bug overrides one method.
 */
class HostRules {
  /** A message that must wait for a write leaves only after it. */
  boolean leavesAtOnce(Message message) {
    return false;
  }

  /** A write that failed is not reported; the member starts again from its disk. */
  boolean believesFailedWrite(Effect.Persist persist) {
    return false;
  }

  /** Data reported as durable is synced. */
  boolean syncs() {
    return true;
  }

  /** The log before a snapshot goes only once the snapshot is durable. */
  boolean dropsLogBeforeSnapshotIsDurable() {
    return false;
  }

  /** The application begins again from the snapshot, as the log does. */
  boolean keepsStateOverRestart() {
    return false;
  }

  /** The application remembers whose command it has executed already. */
  boolean knowsSessions() {
    return true;
  }

  /** A client gets its result when its command is applied. */
  boolean completesWhenAppended() {
    return false;
  }

  /** Every read goes through the Raft node. */
  boolean readsLocally(SimMember member) {
    return false;
  }

  /** A log position is an index and a term. */
  boolean checksTermOfResult() {
    return true;
  }

  /** A batch to apply waits for those before it. */
  boolean skipsUnfinishedBatch() {
    return false;
  }

  /** Each timeout is drawn again, and differs between members. */
  RandomGenerator random(RandomGenerator own) {
    return own;
  }

  /** Received messages are passed on unchanged. */
  Optional<Input.Received> incoming(SimMember member, Input.Received received) {
    return Optional.of(received);
  }

  /** Messages are sent unchanged. */
  Message outgoing(SimMember member, Message message) {
    return message;
  }

  /** Writes reach the disk unchanged. */
  Effect.Persist persisting(SimMember member, Effect.Persist persist) {
    return persist;
  }
}
