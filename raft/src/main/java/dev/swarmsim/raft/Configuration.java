package dev.swarmsim.raft;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Membership of a Raft group. No list contains a member twice.
 *
 * <p>While {@code outgoing} is not empty the configuration is joint (§6): decisions need a quorum
 * of {@code voters} and a quorum of {@code outgoing}. Learners receive the log but count towards no
 * quorum. All lists are sorted by id.
 *
 * @param voters members that count in elections and commits
 * @param outgoing the voters being replaced; empty unless joint
 * @param learners non-voting members
 * @param demoted outgoing voters that become learners when the joint configuration ends; they vote
 *     until then
 * @param leavesItself whether a joint configuration ends automatically once it is committed
 */
public record Configuration(
    List<Member> voters,
    List<Member> outgoing,
    List<Member> learners,
    List<Member> demoted,
    boolean leavesItself) {
  /** Configuration of a member that has not been added to a group yet. */
  public static final Configuration EMPTY = new Configuration(List.of(), List.of(), List.of());

  public Configuration {
    voters = sorted(voters);
    outgoing = sorted(outgoing);
    learners = sorted(learners);
    demoted = sorted(demoted);
  }

  /** Creates a configuration without pending demotions. */
  public Configuration(List<Member> voters, List<Member> outgoing, List<Member> learners) {
    this(voters, outgoing, learners, List.of(), false);
  }

  /** Returns a non-joint configuration of the given voters. */
  public static Configuration of(Collection<Member> voters) {
    return new Configuration(List.copyOf(voters), List.of(), List.of());
  }

  /** Sorts by id and rejects duplicates, which would get two votes. */
  private static List<Member> sorted(List<Member> members) {
    Member[] array = members.toArray(new Member[0]);
    Arrays.sort(array);
    List<Member> sorted = List.of(array);
    for (int i = 1; i < sorted.size(); i++) {
      Member one = sorted.get(i - 1);
      Member other = sorted.get(i);
      if (one.id().equals(other.id())) {
        throw new IllegalArgumentException(
            "member %s is named twice, at %s and %s"
                .formatted(one.id(), one.address(), other.address()));
      }
    }
    return sorted;
  }

  /** Returns whether decisions need two quorums. */
  public boolean joint() {
    return !outgoing.isEmpty();
  }

  /**
   * Returns all members, sorted by id. For a member in two lists, the entry in {@code voters} wins.
   */
  public List<Member> members() {
    if (outgoing.isEmpty() && learners.isEmpty()) {
      return voters;
    }
    List<Member> all = new ArrayList<>(voters);
    addUnknown(all, outgoing);
    addUnknown(all, learners);
    return sorted(all);
  }

  private static void addUnknown(List<Member> known, List<Member> members) {
    for (Member member : members) {
      if (find(known, member.id()).isEmpty()) {
        known.add(member);
      }
    }
  }

  /** Finds a voter, outgoing voter or learner by id. */
  public Optional<Member> member(MemberId id) {
    Optional<Member> voter = find(voters, id);
    return voter.isPresent() ? voter : find(outgoing, id).or(() -> find(learners, id));
  }

  /** Returns whether the member is a voter or an outgoing voter. */
  public boolean votes(MemberId id) {
    return find(voters, id).isPresent() || find(outgoing, id).isPresent();
  }

  private static Optional<Member> find(List<Member> members, MemberId id) {
    for (int i = 0; i < members.size(); i++) {
      Member member = members.get(i);
      if (member.id().equals(id)) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }
}
