package dev.swarmsim.raft;

import dev.swarmsim.raft.quorum.VoteResult;
import java.util.List;
import java.util.Optional;

/**
 * Common behavior of candidates and pre-candidates: they collect votes, have no leader, and become
 * followers on a message from a leader of their term (§5.2).
 */
abstract sealed class Contender extends RoleBehavior permits PreCandidateRole, CandidateRole {
  @Override
  Optional<MemberId> leader() {
    return Optional.empty();
  }

  @Override
  boolean leased() {
    return false;
  }

  @Override
  RoleBehavior onAppendRequest(MemberId from, Message.AppendRequest request) {
    return FollowerRole.of(state(), from).onAppendRequest(from, request);
  }

  @Override
  RoleBehavior onHeartbeat(MemberId from, Message.Heartbeat heartbeat) {
    return FollowerRole.of(state(), from).onHeartbeat(from, heartbeat);
  }

  @Override
  RoleBehavior onSnapshotChunk(MemberId from, Message.SnapshotChunk chunk) {
    return FollowerRole.of(state(), from).onSnapshotChunk(from, chunk);
  }

  /** Returns the next role after winning the vote. */
  abstract RoleBehavior won();

  /** Returns the next role, given the votes counted so far. */
  RoleBehavior decide(VoteCount count) {
    VoteResult result = count.result(state().config.quorumRule(), state().configuration());
    return switch (result) {
      case WON -> won();
      case LOST -> FollowerRole.waiting(state());
      case PENDING -> this;
    };
  }

  /** Returns all voters except this member. */
  static List<MemberId> otherVoters(MemberState state) {
    return state.configuration().members().stream()
        .map(Member::id)
        .filter(id -> !id.equals(state.id) && state.configuration().votes(id))
        .toList();
  }
}
