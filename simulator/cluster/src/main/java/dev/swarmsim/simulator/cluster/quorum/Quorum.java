package dev.swarmsim.simulator.cluster.quorum;

import dev.swarmsim.raft.LogPosition;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Whether enough Raft members are up and connected, and which of them leads.
 *
 * <p>It follows from machines, links and membership. What a member reports does not count, so a
 * leader that has lost its quorum shows as stale. A quorum does not imply a leader: an election,
 * lossy links or stalled disks may still delay writes. Members are named by their machines.
 *
 * @param group number of the newest Raft group; a forced new cluster has a higher one
 * @param voters the voters of that group, running or not
 * @param need how many of them the quorum rule requires
 * @param up the voters that are running
 * @param reach the running voters that the leader, or else the best-connected voter, reaches in
 *     both directions, including itself
 * @param leader the leader with the highest term among those that reach a quorum
 * @param rival a second leader whose quorum has no member in common with the first one's: under the
 *     rule (N+1)/2, or in an older group
 * @param stale the other members that still act as leaders
 */
public record Quorum(
    long group,
    List<String> voters,
    int need,
    List<String> up,
    List<String> reach,
    Optional<Member> leader,
    Optional<Member> rival,
    List<String> stale) {
  /** The state without a Raft group. */
  public static final Quorum NONE =
      new Quorum(
          0, List.of(), 1, List.of(), List.of(), Optional.empty(), Optional.empty(), List.of());

  /**
   * What the quorum depends on in one member.
   *
   * @param last the end of its log when its voters were read
   */
  public record Member(
      String name,
      long group,
      boolean up,
      boolean leads,
      long term,
      LogPosition last,
      List<String> voters,
      int need) {
    public Member {
      voters = List.copyOf(voters);
    }
  }

  public Quorum {
    voters = List.copyOf(voters);
    up = List.copyOf(up);
    reach = List.copyOf(reach);
    stale = List.copyOf(stale);
  }

  /**
   * Computes the quorum. The voters are those of the most up-to-date log in the newest group.
   *
   * @param connected whether two different machines reach each other in both directions
   */
  public static Quorum of(List<Member> members, BiPredicate<String, String> connected) {
    Optional<Member> newest =
        members.stream()
            .filter(member -> !member.voters().isEmpty())
            .max(Comparator.comparingLong(Member::group).thenComparing(Member::last));
    if (newest.isEmpty()) {
      return NONE;
    }
    Member source = newest.get();
    BiFunction<Member, Member, List<String>> reached =
        (view, centre) ->
            running(members, view).stream()
                .filter(name -> name.equals(centre.name()) || connected.test(centre.name(), name))
                .toList();
    List<Member> leaders =
        members.stream()
            .filter(member -> member.up() && member.leads())
            .sorted(Comparator.comparingLong(Member::term).reversed())
            .toList();
    List<Member> able =
        leaders.stream()
            .filter(member -> reached.apply(member, member).size() >= member.need())
            .toList();
    Optional<Member> leader =
        able.stream().filter(member -> member.group() == source.group()).findFirst();
    List<String> up = running(members, source);
    List<String> reach =
        leader
            .map(Stream::of)
            .orElseGet(() -> members.stream().filter(member -> up.contains(member.name())))
            .map(centre -> reached.apply(source, centre))
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of());
    Optional<Member> rival =
        leader.flatMap(
            first ->
                able.stream()
                    .filter(
                        other ->
                            !other.equals(first)
                                && Collections.disjoint(reached.apply(other, other), reach))
                    .findFirst());
    List<String> stale =
        leaders.stream()
            .filter(
                member -> !leader.equals(Optional.of(member)) && !rival.equals(Optional.of(member)))
            .map(Member::name)
            .toList();
    return new Quorum(
        source.group(), source.voters(), source.need(), up, reach, leader, rival, stale);
  }

  /** Returns the running voters in one member's view of its group. */
  private static List<String> running(List<Member> members, Member view) {
    return members.stream()
        .filter(member -> member.up() && member.group() == view.group())
        .map(Member::name)
        .filter(view.voters()::contains)
        .toList();
  }

  /** Returns whether enough voters are connected to elect a leader and to commit. */
  public boolean isReached() {
    return reach.size() >= need;
  }

  /** Returns the leader's name; empty if there is none. */
  public String leaderName() {
    return leader.map(Member::name).orElse("");
  }

  /** Returns the size of a majority, which differs from {@link #need} under an unsafe rule. */
  public int majority() {
    return voters.size() / 2 + 1;
  }

  /** Returns how many of all voters may fail. */
  public int tolerance() {
    return Math.max(0, voters.size() - need);
  }
}
