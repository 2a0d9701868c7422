package dev.swarmsim.simulator.check;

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

  /** The number of sets of kinds. */
  static final int SETS = 1 << values().length;

  /** Returns this kind as a bit of a set, or 0 if it does not apply. */
  @SuppressWarnings("EnumOrdinal") // The sets are never stored.
  int bitIf(boolean applies) {
    return applies ? 1 << ordinal() : 0;
  }
}
