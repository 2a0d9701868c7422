package dev.swarmsim.simulator.run.quorum;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All Raft groups of a world, each with its {@link Quorum}. There may be none, one or several: a
 * forced cluster, a restore and a start without data each create a new group.
 *
 * <p>The fact {@code writable}, the log, the drawing and the explanations count votes only here.
 */
public final class RaftGroupTable {
  /** The role of a group for the cluster's clients, the most relevant first. */
  public enum Standing {
    REGULAR,
    /** It began without data, beside the cluster's own group. */
    OUTSIDER,
    /** No client can use it. */
    UNUSED
  }

  private final List<QuorumMember> members;
  private final BiPredicate<String, String> connected;
  private final Function<String, Standing> standings;

  /**
   * Creates the table for one instant.
   *
   * @param connected whether two different machines reach each other in both directions
   * @param standings returns the standing of a machine's current group
   */
  public RaftGroupTable(
      List<QuorumMember> members,
      BiPredicate<String, String> connected,
      Function<String, Standing> standings) {
    this.members = List.copyOf(members);
    this.connected = connected;
    this.standings = standings;
  }

  public List<QuorumMember> members() {
    return members;
  }

  /** Returns the machines that run a voter, according to the log of one member. */
  public List<String> running(QuorumMember view) {
    var names = new ArrayList<String>();
    for (QuorumMember member : members) {
      if (member.isUp() && view.counts(member)) {
        names.add(member.name());
      }
    }
    return names;
  }

  /** Returns the {@link #running} voters that a machine reaches in both directions. */
  public List<String> reach(QuorumMember view, String centre) {
    List<String> names = running(view);
    names.removeIf(name -> !name.equals(centre) && !connected.test(centre, name));
    return names;
  }

  /** Returns the group that stands for the cluster; {@link Quorum#NONE} if there is none. */
  public Quorum shown() {
    List<Quorum> all = groups();
    return all.isEmpty() ? Quorum.NONE : all.getFirst();
  }

  /**
   * Returns all groups, the most relevant first. A group that commits for clients comes before all
   * others, and a group whose data still exists comes before a lost one. Ties go to the better
   * {@link Standing}, and then to the newer group.
   */
  public List<Quorum> groups() {
    return members.stream()
        .filter(member -> !member.voters().isEmpty())
        .map(QuorumMember::group)
        .distinct()
        .map(this::quorum)
        .sorted(
            Comparator.comparing((Quorum one) -> !commits(one))
                .thenComparing(one -> standing(one.group()) == Standing.UNUSED)
                .thenComparing(one -> kept(one.group()).findAny().isEmpty())
                .thenComparing(one -> standing(one.group()))
                .thenComparingLong(one -> -one.group()))
        .toList();
  }

  /** Returns whether a group has its quorum, and clients can use it. */
  public boolean commits(Quorum group) {
    return group.isReached() && standing(group.group()) != Standing.UNUSED;
  }

  private Stream<QuorumMember> kept(long group) {
    return of(group).filter(member -> member.state() != QuorumMember.State.LOST);
  }

  private Stream<QuorumMember> of(long group) {
    return members.stream().filter(member -> member.group() == group && !member.voters().isEmpty());
  }

  private Standing standing(long group) {
    return kept(group)
        .map(member -> standings.apply(member.name()))
        .findFirst()
        .orElse(Standing.REGULAR);
  }

  private Quorum quorum(long group) {
    List<QuorumMember> leaders =
        members.stream()
            .filter(member -> member.isUp() && member.leads())
            .filter(
                member -> member.group() == group || standing(member.group()) != Standing.UNUSED)
            .sorted(Comparator.comparingLong(QuorumMember::term).reversed())
            .toList();
    List<QuorumMember> able = leaders.stream().filter(this::reachesQuorum).toList();
    Optional<QuorumMember> leader = able.stream().filter(one -> one.group() == group).findFirst();
    QuorumMember view = leader.orElseGet(() -> view(group));
    List<String> up = running(view);
    List<String> reach =
        leader
            .map(one -> Stream.of(one.name()))
            .orElseGet(up::stream)
            .map(centre -> reach(view, centre))
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of());
    Optional<QuorumMember> rival =
        able.stream()
            .filter(other -> leader.isPresent() && !other.equals(leader.get()))
            .filter(other -> Collections.disjoint(reach(other, other.name()), reach))
            .findFirst();
    List<String> stale =
        leaders.stream()
            .filter(one -> !leader.equals(Optional.of(one)) && !rival.equals(Optional.of(one)))
            .filter(one -> one.group() == group || !able.contains(one))
            .map(QuorumMember::name)
            .toList();
    return new Quorum(group, view.voters(), view.need(), up, reach, leader, rival, stale);
  }

  private boolean reachesQuorum(QuorumMember member) {
    return reach(member, member.name()).size() >= member.need();
  }

  /**
   * Returns the member whose list of voters counts in a group without a leader. This is the running
   * member with the newest log if it reaches a quorum, since the log of a stopped member does not
   * affect an election. Otherwise it is the member with the newest log, preferably one whose data
   * still exists.
   */
  private QuorumMember view(long group) {
    Comparator<QuorumMember> byLog = Comparator.comparing(QuorumMember::last);
    return of(group)
        .filter(QuorumMember::isUp)
        .max(byLog)
        .filter(this::reachesQuorum)
        .or(() -> kept(group).max(byLog))
        .or(() -> of(group).max(byLog))
        .orElseThrow();
  }
}
