package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.MemberId;
import java.util.Optional;

/**
 * Status of a member after its latest step.
 *
 * @param id the member's id
 * @param role current role; follower once stopped
 * @param term current term
 * @param leader leader of the current term, if known
 * @param commitIndex highest index known to be committed
 * @param appliedIndex highest index applied to the state machine
 * @param lastIndex last index in the log
 * @param configuration latest membership in the log
 * @param failure the error that stopped the member, if any
 */
public record RaftStatus(
    MemberId id,
    Effect.Role role,
    long term,
    Optional<MemberId> leader,
    long commitIndex,
    long appliedIndex,
    long lastIndex,
    Configuration configuration,
    Optional<Throwable> failure) {
  /** Returns whether this member is the leader. */
  public boolean leads() {
    return role == Effect.Role.LEADER;
  }
}
