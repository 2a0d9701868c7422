package dev.swarmsim.simulator.run.explainer;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import dev.swarmsim.simulator.run.quorum.RaftGroupTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps the {@link RaftGroupTable} of a world up to date from the events that an observer forwards
 * to it. It remembers the voters of members that have stopped, as their disks do.
 */
public final class QuorumTracker {
  /**
   * Raft adds a joining manager before its member starts; for this long the manager counts as up.
   */
  private static final long JOIN_NANOS = 5_000_000_000L;

  /** How many members are remembered after their machines have lost them. */
  private static final int MAX_LOST = 200;

  private final ClusterView look;

  /** The latest member of each machine. */
  private final Map<String, Seen> seen = new LinkedHashMap<>();

  /**
   * The former members of the machines, oldest first. A machine may run such a member again, for
   * example after a wrong data path is corrected.
   */
  private final List<Seen> earlier = new ArrayList<>();

  /** Machines whose member has started, but has not taken its first step. */
  private final Set<String> starting = new TreeSet<>();

  /** Voters that have never run. */
  private final Map<Member, Joining> joining = new TreeMap<>();

  private List<String> live = List.of();
  private List<Seen> kept = List.of();
  private RaftGroupTable groups = new RaftGroupTable(List.of(), this::connected, this::standing);
  private Quorum quorum = Quorum.NONE;

  private record Joining(String group, long untilNanos) {}

  private record Seen(
      String node,
      MemberId id,
      String group,
      boolean leads,
      long term,
      Configuration configuration,
      LogPosition last) {
    boolean describes(String itsGroup, RaftNode raft) {
      return term == raft.term()
          && leads == (raft.role() == Effect.Role.LEADER)
          && is(itsGroup, raft.id())
          && Objects.equals(configuration, raft.configuration());
    }

    boolean is(String itsGroup, MemberId itsId) {
      return id.equals(itsId) && group.equals(itsGroup);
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

  /** Returns all groups as of the last event. */
  public RaftGroupTable groups() {
    return groups;
  }

  /** Returns the quorum of the group that is shown, as of the last event. */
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
            .filter(voter -> !before.configuration().votes(voter.id()) && !hasRun(voter.id()))
            .forEach(
                voter -> joining.put(voter, new Joining(group, step.timeNanos() + JOIN_NANOS)));
      }
    }
    if (!joining.isEmpty()) {
      changed |=
          joining
              .entrySet()
              .removeIf(voter ->
                  hasRun(voter.getKey().id()) || voter.getValue().untilNanos() <= step.timeNanos());
    }
    return changed && update();
  }

  private boolean hasRun(MemberId id) {
    return Stream.concat(seen.values().stream(), earlier.stream())
        .anyMatch(one -> one.id().equals(id));
  }

  private void remember(String node, String group, RaftNode raft) {
    Seen before =
        seen.put(
            node,
            new Seen(
                node,
                raft.id(),
                group,
                raft.role() == Effect.Role.LEADER,
                raft.term(),
                raft.configuration(),
                raft.log().last()));
    if (before != null && !before.is(group, raft.id())) {
      earlier.removeIf(one -> one.is(group, raft.id()));
      earlier.add(before);
      earlier.subList(0, Math.max(0, earlier.size() - MAX_LOST)).clear();
    }
  }

  /** Looks for members that stopped without a change of their machine, as after a demotion. */
  public boolean poll() {
    boolean same = live.equals(look.liveMembers()) && kept.stream().allMatch(this::isKept);
    return !same && update();
  }

  /** Reads machines and links again, and returns whether the quorum has changed. */
  public boolean update() {
    live = look.liveMembers();
    List<Seen> all = Stream.concat(seen.values().stream(), earlier.stream()).toList();
    kept = all.stream().filter(this::isKept).toList();
    var members = new ArrayList<QuorumMember>();
    all.forEach(member -> members.add(describe(member)));
    joining.forEach((voter, join) ->
        members.add(
            new QuorumMember(
                host(voter, join.group()),
                voter.id(),
                QuorumMember.number(join.group()),
                QuorumMember.State.UP,
                false,
                0,
                LogPosition.ORIGIN,
                List.of(),
                1)));
    members.sort(Comparator.comparing(QuorumMember::name, NaturalOrder.INSTANCE));
    groups = new RaftGroupTable(members, this::connected, this::standing);
    Quorum before = quorum;
    boolean hasManager =
        seen.keySet().stream().anyMatch(node -> look.holdsMember(node) || look.hasMember(node));
    quorum = hasManager ? groups.shown() : Quorum.NONE;
    return !quorum.equals(before);
  }

  private boolean isKept(Seen member) {
    return look.keeps(member.node(), member.group(), member.id());
  }

  private QuorumMember describe(Seen member) {
    String node = member.node();
    boolean up =
        live.contains(node)
            && !starting.contains(node)
            && member.equals(seen.get(node))
            && look.member(node).map(RaftNode::id).equals(Optional.of(member.id()));
    List<QuorumMember.Voter> voters =
        member.configuration().voters().stream()
            .map(voter -> new QuorumMember.Voter(voter.id(), host(voter, member.group())))
            .sorted(Comparator.comparing(QuorumMember.Voter::machine, NaturalOrder.INSTANCE))
            .toList();
    QuorumMember.State down =
        kept.contains(member) ? QuorumMember.State.STOPPED : QuorumMember.State.LOST;
    return new QuorumMember(
        node,
        member.id(),
        QuorumMember.number(member.group()),
        up ? QuorumMember.State.UP : down,
        member.leads(),
        member.term(),
        member.last(),
        voters,
        look.quorum(voters.size()));
  }

  private RaftGroupTable.Standing standing(String node) {
    if (!look.isOutsider(node)) {
      return RaftGroupTable.Standing.REGULAR;
    }
    return look.servesClients(node)
        ? RaftGroupTable.Standing.OUTSIDER
        : RaftGroupTable.Standing.UNUSED;
  }

  /** A joining manager may have advertised an address instead of its name. */
  private boolean connected(String one, String other) {
    return !seen.containsKey(one) || !seen.containsKey(other) || look.connected(one, other);
  }

  /**
   * Returns the machine of a member. The group must match too, because a restored member has the id
   * of its original, which may be on another machine.
   */
  private String host(Member member, String group) {
    return Stream.concat(seen.values().stream(), earlier.stream())
        .filter(one -> one.is(group, member.id()))
        .map(Seen::node)
        .findFirst()
        .orElseGet(() -> member.address().replaceFirst(":[0-9]+$", ""));
  }
}
