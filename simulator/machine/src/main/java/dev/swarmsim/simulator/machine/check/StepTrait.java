package dev.swarmsim.simulator.machine.check;

/**
 * What a Raft step did, so that a check receives only the steps that concern it. A step can have
 * several traits. The first step after a member's start has all.
 */
public enum StepTrait {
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

  /** The number of sets of traits. */
  static final int SETS = 1 << values().length;

  /** Returns this trait as a bit of a set, or 0 if it does not apply. */
  @SuppressWarnings("EnumOrdinal") // The sets are never stored.
  int bitIf(boolean applies) {
    return applies ? 1 << ordinal() : 0;
  }
}
