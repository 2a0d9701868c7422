package dev.swarmsim.raft;

/** What a member was right before a step, to be compared with what it is after it. */
record MemberSnapshot(
    Effect.Role role, long term, long commitIndex, LogPosition last, Configuration configuration) {
  static MemberSnapshot of(RaftNode node) {
    return new MemberSnapshot(
        node.role(), node.term(), node.commitIndex(), node.log().last(), node.configuration());
  }
}
