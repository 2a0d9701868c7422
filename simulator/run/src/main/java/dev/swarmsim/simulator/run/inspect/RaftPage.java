package dev.swarmsim.simulator.run.inspect;

import java.util.List;

/**
 * Snapshot of a Raft member. Members are identified by host name.
 *
 * @param group its Raft group; a forced new cluster is a new group
 * @param role its role in lower case, such as {@code pre-candidate}
 * @param term its current term
 * @param vote the member that it voted for in this term; empty for none
 * @param leader the leader known to it; empty for none
 * @param office whether it leads the swarm: it is the Raft leader and has applied its whole log
 * @param log its log indexes
 * @param wakesNanos its next timer deadline, on its local clock
 * @param voters the voting members
 * @param learners the non-voting members
 * @param followers on a leader, the replication progress of the other members
 * @param sessions on the swarm's leader, the nodes with a dispatcher session
 */
public record RaftPage(
    String group,
    String role,
    long term,
    String vote,
    String leader,
    boolean office,
    LogPage log,
    long wakesNanos,
    List<String> voters,
    List<String> learners,
    List<FollowerPage> followers,
    List<String> sessions) {
  public RaftPage {
    voters = List.copyOf(voters);
    learners = List.copyOf(learners);
    followers = List.copyOf(followers);
    sessions = List.copyOf(sessions);
  }

  /**
   * Indexes of a member's log.
   *
   * @param first index of the first retained entry
   * @param last index of the last entry
   * @param lastTerm term of the last entry
   * @param durable last index synced to disk
   * @param commit the commit index
   * @param applied last index applied to the store
   * @param snapshot last index covered by the latest snapshot; 0 without one
   */
  public record LogPage(
      long first,
      long last,
      long lastTerm,
      long durable,
      long commit,
      long applied,
      long snapshot) {}

  /**
   * A leader's replication progress for one member.
   *
   * @param member its host name
   * @param sending {@code probe}, {@code replicate} or {@code snapshot}
   * @param match last index known to match the leader's log
   * @param next next index to send
   * @param unanswered number of appends in flight
   * @param heardNanos time of its last message, on the leader's clock
   */
  public record FollowerPage(
      String member, String sending, long match, long next, int unanswered, long heardNanos) {}
}
