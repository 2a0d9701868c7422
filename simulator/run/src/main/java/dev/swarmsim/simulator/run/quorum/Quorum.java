package dev.swarmsim.simulator.run.quorum;

import java.util.List;
import java.util.Optional;

/**
 * Whether enough members of one Raft group are up and connected, and which of them leads.
 *
 * <p>It follows from machines, links and membership. What a member reports does not count, so a
 * leader that has lost its quorum shows as stale. A quorum does not imply a leader: an election,
 * lossy links or stalled disks may still delay writes. Members are named by their machines.
 *
 * @param group the number of the group; a forced new cluster has a higher one
 * @param votes the voters of that group, running or not
 * @param need how many of them the quorum rule requires
 * @param up the voters that are running
 * @param reach the running voters that the leader, or else the best-connected voter, reaches in
 *     both directions, including itself
 * @param leader the leader with the highest term among those that reach a quorum
 * @param rival a second leader whose quorum has no member in common with the first one's: under the
 *     rule (N+1)/2, or in another group
 * @param stale the other members of any group that still act as leaders
 */
public record Quorum(
    long group,
    List<QuorumMember.Voter> votes,
    int need,
    List<String> up,
    List<String> reach,
    Optional<QuorumMember> leader,
    Optional<QuorumMember> rival,
    List<String> stale) {
  /** The state without a Raft group. */
  public static final Quorum NONE =
      new Quorum(
          0, List.of(), 1, List.of(), List.of(), Optional.empty(), Optional.empty(), List.of());

  public Quorum {
    votes = List.copyOf(votes);
    up = List.copyOf(up);
    reach = List.copyOf(reach);
    stale = List.copyOf(stale);
  }

  /** Returns the machine of each vote. */
  public List<String> voters() {
    return votes.stream().map(QuorumMember.Voter::machine).toList();
  }

  /** Returns whether enough voters are connected to elect a leader and to commit. */
  public boolean isReached() {
    return reach.size() >= need;
  }

  /** Returns the leader's name; empty if there is none. */
  public String leaderName() {
    return leader.map(QuorumMember::name).orElse("");
  }

  /** Returns the size of a majority, which differs from {@link #need} under an unsafe rule. */
  public int majority() {
    return votes.size() / 2 + 1;
  }

  /** Returns how many of all voters may fail. */
  public int tolerance() {
    return Math.max(0, votes.size() - need);
  }
}
