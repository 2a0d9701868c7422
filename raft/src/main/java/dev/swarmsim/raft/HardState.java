package dev.swarmsim.raft;

import java.util.Optional;

/**
 * State that must survive a crash in addition to the log (figure 2, "persistent state").
 *
 * @param term latest term that the member has seen
 * @param vote candidate that it voted for in that term
 * @param commit highest index known to be committed; a hint that may lag behind
 */
public record HardState(long term, Optional<MemberId> vote, long commit) {
  /** State of a member that has never run. */
  public static final HardState INITIAL = new HardState(0, Optional.empty(), 0);
}
