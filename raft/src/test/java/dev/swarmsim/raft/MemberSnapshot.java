package dev.swarmsim.raft;

/** A member's state before a step, for comparison with its state afterwards. */
record MemberSnapshot(
    Effect.Role role, long term, long commitIndex, LogPosition last, Configuration configuration) {
  static MemberSnapshot of(RaftNode node) {
    return new MemberSnapshot(
        node.role(), node.term(), node.commitIndex(), node.log().last(), node.configuration());
  }
}
