package dev.swarmsim.simulator.cluster;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.cluster.quorum.Quorum;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.text.NaturalOrder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps the {@link Quorum} of a world up to date for an observer, which passes its events on. It
 * remembers the voters of members that have stopped, as their disks do.
 */
public final class QuorumTracker {
  /** Raft adds a joining manager before its member starts; for this long it counts as up. */
  private static final long JOIN_NANOS = 5_000_000_000L;

  private final ClusterView look;
  private final Map<String, Seen> seen = new LinkedHashMap<>();
  private final Map<MemberId, String> hosts = new TreeMap<>();

  /** Machines whose member has started, but has not taken its first step. */
  private final Set<String> starting = new TreeSet<>();

  /** Voters that have never run, and until when each counts as up. */
  private final Map<Member, Long> joining = new TreeMap<>();

  private List<String> live = List.of();
  private Quorum quorum = Quorum.NONE;

  private record Seen(
      MemberId id,
      String group,
      boolean leads,
      long term,
      Configuration configuration,
      LogPosition last) {
    boolean describes(String itsGroup, RaftNode raft) {
      return term == raft.term()
          && leads == (raft.role() == Effect.Role.LEADER)
          && group.equals(itsGroup)
          && Objects.equals(configuration, raft.configuration());
    }
  }

  /** Starts with the members that are running now. */
  public QuorumTracker(ClusterView look) {
    this.look = look;
    for (String node : look.names()) {
      look.member(node).ifPresent(raft -> remember(node, look.group(node), raft));
    }
    update();
  }

  /** Returns the quorum as of the last event. */
  public Quorum quorum() {
    return quorum;
  }

  /** Notes a new member, which counts from its first step. */
  public void started(RaftStart start) {
    starting.add(start.node());
  }

  /** Notes a member's step, and returns whether the quorum has changed. */
  public boolean stepped(String group, RaftStep step) {
    Seen before = seen.get(step.node());
    boolean changed =
        (!starting.isEmpty() && starting.remove(step.node()))
            || before == null
            || !before.describes(group, step.raft());
    if (changed) {
      remember(step.node(), group, step.raft());
      if (before != null && before.leads() && before.group().equals(group)) {
        step.raft().configuration().voters().stream()
            .filter(
                voter ->
                    !before.configuration().votes(voter.id()) && !hosts.containsKey(voter.id()))
            .forEach(voter -> joining.put(voter, step.timeNanos() + JOIN_NANOS));
      }
    }
    if (!joining.isEmpty()) {
      changed |=
          joining
              .entrySet()
              .removeIf(
                  voter ->
                      hosts.containsKey(voter.getKey().id())
                          || voter.getValue() <= step.timeNanos());
    }
    return changed && update();
  }

  private void remember(String node, String group, RaftNode raft) {
    hosts.put(raft.id(), node);
    seen.put(
        node,
        new Seen(
            raft.id(),
            group,
            raft.role() == Effect.Role.LEADER,
            raft.term(),
            raft.configuration(),
            raft.log().last()));
  }

  /** Looks for members that have stopped without a change of their machine, as after a demotion. */
  public boolean poll() {
    boolean same = live.equals(liveMembers()) && seen.keySet().stream().allMatch(look::holdsMember);
    return !same && update();
  }

  /** Reads machines and links again, and returns whether the quorum has changed. */
  public boolean update() {
    seen.keySet().removeIf(node -> !look.holdsMember(node) && !look.hasMember(node));
    live = liveMembers();
    var members = new TreeMap<String, Quorum.Member>(NaturalOrder.INSTANCE);
    seen.forEach(
        (node, member) -> {
          boolean up =
              live.contains(node)
                  && !starting.contains(node)
                  && look.member(node).map(RaftNode::id).equals(Optional.of(member.id()));
          List<String> voters =
              member.configuration().voters().stream()
                  .map(this::host)
                  .sorted(NaturalOrder.INSTANCE)
                  .toList();
          members.put(
              node,
              new Quorum.Member(
                  node,
                  number(member.group()),
                  up,
                  member.leads(),
                  member.term(),
                  member.last(),
                  voters,
                  look.quorum(voters.size())));
        });
    members.keySet().removeIf(look::isOutsider);
    for (Member voter : joining.keySet()) {
      members.put(
          host(voter),
          new Quorum.Member(
              host(voter), quorum.group(), true, false, 0, LogPosition.ORIGIN, List.of(), 1));
    }
    Quorum before = quorum;
    quorum = Quorum.of(List.copyOf(members.values()), this::connected);
    return !quorum.equals(before);
  }

  private List<String> liveMembers() {
    List<String> all = look.liveMembers();
    for (int i = 0; i < all.size(); i++) {
      if (look.isOutsider(all.get(i))) {
        return all.stream().filter(node -> !look.isOutsider(node)).toList();
      }
    }
    return all;
  }

  /** A joining manager may have advertised an address instead of its name. */
  private boolean connected(String one, String other) {
    return !seen.containsKey(one) || !seen.containsKey(other) || look.connected(one, other);
  }

  private String host(Member member) {
    return hosts.getOrDefault(member.id(), member.address().replaceFirst(":[0-9]+$", ""));
  }

  /**
   * Returns the number at the end of a Raft group's name; a forced new cluster has a higher one.
   */
  public static long number(String group) {
    return Long.parseLong(group.substring(group.lastIndexOf(' ') + 1));
  }
}
