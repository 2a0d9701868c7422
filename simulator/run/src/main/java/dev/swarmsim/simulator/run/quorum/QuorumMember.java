package dev.swarmsim.simulator.run.quorum;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import java.util.List;
import java.util.function.Function;

/**
 * The state of one Raft member, as far as it decides whether its group has a quorum.
 *
 * @param name its machine
 * @param group the number of its group; a newer group has a higher number
 * @param last the end of its log when its voters were read
 * @param voters the voters according to its own log
 */
public record QuorumMember(
    String name,
    MemberId id,
    long group,
    State state,
    boolean leads,
    long term,
    LogPosition last,
    List<Voter> voters,
    int need) {
  /** Whether a member takes part. */
  public enum State {
    UP,
    /** It does not run, but its machine would start it again. */
    STOPPED,
    /** Its machine has no data, or has the data of another member. */
    LOST
  }

  /** A vote in a group. A machine that has joined twice has two. */
  public record Voter(MemberId id, String machine) {}

  public QuorumMember {
    voters = List.copyOf(voters);
  }

  /** Describes a running member, given the machine of each of its peers. */
  public static QuorumMember of(
      String name, long group, RaftNode raft, Function<Member, String> machines) {
    List<Voter> voters =
        raft.configuration().voters().stream()
            .map(voter -> new Voter(voter.id(), machines.apply(voter)))
            .toList();
    return new QuorumMember(
        name,
        raft.id(),
        group,
        State.UP,
        raft.role() == Effect.Role.LEADER,
        raft.term(),
        raft.log().last(),
        voters,
        raft.config().quorumRule().quorum(Math.max(1, voters.size())));
  }

  /** Returns the number at the end of a group's name. */
  public static long number(String group) {
    return Long.parseLong(group.substring(group.lastIndexOf(' ') + 1));
  }

  public boolean isUp() {
    return state == State.UP;
  }

  /** Returns whether its log gives another member a vote. */
  boolean counts(QuorumMember other) {
    for (Voter voter : voters) {
      if (voter.id().equals(other.id)) {
        return other.group == group;
      }
    }
    return false;
  }
}
