package dev.swarmsim.simulator.check;

import dev.swarmsim.simulator.machine.check.StepTrait;

/**
 * What a Raft step did, so that a {@link StepCheck} receives only the steps that concern it. A step
 * can be of several kinds. The first step after a member's start is of all kinds.
 */
public enum StepKind {
  /** Every step. Most only concern a heartbeat. */
  ANY,
  /** The member is leader after the step. */
  BY_LEADER,
  /** Its role, term, known leader or membership changed. */
  ROLE,
  /** Its commit index or applied index changed. */
  COMMIT,
  /** It writes log entries. */
  ENTRIES,
  /** It was notified that a write is durable. */
  PERSISTED,
  /** It received a proposal. */
  PROPOSAL,
  /** It requests a write that must be synced: of entries, a snapshot, or its term and vote. */
  SYNCED_WRITE,
  /** It received a request for its vote. */
  VOTE_REQUEST;

  StepTrait trait() {
    return StepTrait.valueOf(name());
  }
}
