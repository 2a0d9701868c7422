package dev.swarmsim.simulator.machine.check;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.quorum.QuorumRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Checks a group against the quorum formula: it is writable if and only if ⌊N/2⌋+1 of its N
 * managers are up and connected.
 *
 * <p>If: a connected majority with responsive disks has a leader within {@link #RECOVERY_TIMEOUTS}.
 * Only if: an entry is committed only when, since it was first written, a majority has been up and
 * connected to the committing manager. They need not be connected simultaneously: an
 * acknowledgement still counts after its sender crashes, and a reply may wait a long time in a
 * paused process or on a blocked link.
 */
final class WritableIffQuorum implements RaftCheck {
  /**
   * Time allowed for a connected majority to elect a leader, in longest election timeouts. Votes
   * may split, and without pre-vote a returning manager with a higher term forces another election.
   * At 20% message loss most elections fail, and only the manager with the longest log can win.
   */
  private static final long RECOVERY_TIMEOUTS = 16;

  /**
   * Factor on that time once a candidate that cannot win has restarted the others' timers, as
   * etcd's rules let it. The manager with the longest log must then also time out first, which
   * among five happens in one round of five.
   */
  private static final long DISRUPTED_FACTOR = 5;

  private final RaftHistory history;
  private final Consumer<CheckFailure> failures;
  // Each member uses the latest membership in its log, committed or not.
  private final Map<String, RaftNode> members = new TreeMap<>();
  private final Reachability reachability = new Reachability();
  private final ElectionDelays delays;

  private final ByPosition<Long> writtenNanos = new ByPosition<>();
  private Optional<GroupLinks> world = Optional.empty();

  /** The members that ran until the last change. The world already shows the state after it. */
  private List<String> live = List.of();

  /** Since when each pair of members has been live and connected. */
  private Map<String, Long> connectedNanos = Map.of();

  private long majoritySinceNanos = -1;
  private long leaderSeenNanos;
  private long seenCommit;

  WritableIffQuorum(RaftHistory history, Consumer<CheckFailure> failures) {
    this.delays = new ElectionDelays(history);
    this.history = history;

    this.failures = failures;
  }

  @Override
  public String name() {
    return "writable-iff-quorum";
  }

  @Override
  public List<StepTrait> readsSteps() {
    return List.of(
        StepTrait.BY_LEADER,
        StepTrait.ROLE,
        StepTrait.COMMIT,
        StepTrait.ENTRIES,
        StepTrait.SYNCED_WRITE,
        StepTrait.PERSISTED,
        StepTrait.VOTE_REQUEST);
  }

  @Override
  public void started(RaftStart start) {
    delays.started(start.node());
  }

  @Override
  public void stepped(RaftStep step) {
    delays.stepped(step);
    if (history.configurationIsNew()) {
      members.put(step.node(), step.raft());
      if (world.isPresent()) {
        lookForMajority(world.get());
      }
    }
    List<Entry> entries = step.entries();
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      if (writtenNanos.get(entry.index(), entry.term()) == null) {
        writtenNanos.add(entry.index(), entry.term(), step.timeNanos());
      }
    }
    if (step.raft().role() == Effect.Role.LEADER) {
      overdue(step.timeNanos());
      leaderSeenNanos = step.timeNanos();
    }
    if (history.committedIndex() > seenCommit) {
      seenCommit = history.committedIndex();
      committed(step);
    }
  }

  /** Checks the newest committed entry, which had the least time to reach a majority. */
  private void committed(RaftStep step) {
    RaftHistory.Committed entry = history.committedAt(seenCommit);
    if (entry == null) {
      // The entry is part of the group's initial snapshot.
      return;
    }
    Long written = writtenNanos.get(entry.index(), entry.term());
    Configuration configuration = step.raft().configuration();
    if (written == null || !reachability.known() || configuration.voters().isEmpty()) {
      return;
    }
    int reached = 1;
    for (Map.Entry<String, RaftNode> member : members.entrySet()) {
      if (!member.getKey().equals(step.node())
          && configuration.votes(member.getValue().id())
          && reachability.since(written, step.node(), member.getKey())) {
        reached++;
      }
    }
    int voters = configuration.voters().size();
    int needed = QuorumRule.MAJORITY.quorum(voters);
    if (reached < needed) {
      failures.accept(
          new CheckFailure(
              name(),
              step.timeNanos(),
              "%s committed entry %d, but since that was written only %d of %d voters have been up and connected to it; a majority is %d"
                  .formatted(step.node(), seenCommit, reached, voters, needed)));
    }
  }

  @Override
  public void worldChanged(GroupLinks world) {
    overdue(world.nowNanos());
    reachability.changed(world);
    this.world = Optional.of(world);
    lookForMajority(world);
  }

  /** No member steps in skipped time, so the wait for a leader starts again after it. */
  @Override
  public void skipped(long fromNanos, long toNanos) {
    overdue(fromNanos);
    leaderSeenNanos = toNanos;
  }

  private void lookForMajority(GroupLinks world) {
    var connected = new TreeMap<String, Long>();
    live = world.liveMembers();
    for (String one : live) {
      for (String other : live) {
        if (!one.equals(other) && world.connected(one, other)) {
          String pair = one + " " + other;
          connected.put(pair, connectedNanos.getOrDefault(pair, world.nowNanos()));
        }
      }
    }
    connectedNanos = connected;
    if (isMajorityLinked((one, other) -> connected.containsKey(one + " " + other))) {
      majoritySinceNanos = majoritySinceNanos < 0 ? world.nowNanos() : majoritySinceNanos;
    } else {
      majoritySinceNanos = -1;
    }
  }

  private void overdue(long now) {
    long recoveryNanos = RECOVERY_TIMEOUTS * history.electionTimeoutNanos();
    if (majoritySinceNanos < 0 || now - leaderSeenNanos <= recoveryNanos) {
      return;
    }
    long waiting = now - clearSince(Math.max(majoritySinceNanos, leaderSeenNanos));
    long allowed =
        delays.disruptedSince(now - waiting) ? DISRUPTED_FACTOR * recoveryNanos : recoveryNanos;
    if (waiting > allowed && now - delays.lastDiskWaitNanos(now, live) > allowed) {
      failures.accept(
          new CheckFailure(
              name(),
              now,
              "a majority of the voters has been connected for %d s, and there is no leader"
                  .formatted(TimeUnit.NANOSECONDS.toSeconds(waiting))));
    }
  }

  /**
   * Returns the time from which a majority has had clear links, but no earlier one than given. No
   * election can succeed over obstructed links, but those of a minority are no excuse.
   */
  private long clearSince(long earliestNanos) {
    GroupLinks links = world.orElseThrow();
    var clearNanos = new TreeMap<String, Long>();
    boolean obstructed = false;
    for (String one : live) {
      for (String other : live) {
        Long connected = connectedNanos.get(one + " " + other);
        long last = Math.max(links.obstructedNanos(one, other), links.obstructedNanos(other, one));
        // A pair that is cut now may have been the majority, and obstructed, until another formed.
        obstructed |= last > earliestNanos;
        if (connected != null) {
          clearNanos.put(one + " " + other, Math.max(earliestNanos, Math.max(last, connected)));
        }
      }
    }
    if (!obstructed) {
      return earliestNanos;
    }
    return Stream.concat(Stream.of(earliestNanos), clearNanos.values().stream().sorted())
        .filter(time ->
            isMajorityLinked(
                (one, other) -> clearNanos.getOrDefault(one + " " + other, Long.MAX_VALUE) <= time))
        .findFirst()
        .orElse(links.nowNanos());
  }

  /**
   * Returns whether some live manager and the peers that it is linked to form a quorum. A
   * membership change may be in progress, so they must be a majority in each of their
   * configurations.
   */
  private boolean isMajorityLinked(BiPredicate<String, String> linked) {
    List<String> known = live.stream().filter(members::containsKey).toList();
    for (String centre : known) {
      Configuration voters = members.get(centre).configuration();
      List<RaftNode> group = new ArrayList<>();
      for (String other : known) {
        RaftNode member = members.get(other);
        if (voters.votes(member.id()) && (other.equals(centre) || linked.test(centre, other))) {
          group.add(member);
        }
      }
      if (!group.isEmpty() && isMajorityForAll(group)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isMajorityForAll(List<RaftNode> group) {
    for (RaftNode member : group) {
      if (!isMajority(group, member)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isMajority(List<RaftNode> group, RaftNode forOne) {
    Configuration configuration = forOne.configuration();
    int votes = 0;
    for (RaftNode member : group) {
      votes += configuration.votes(member.id()) ? 1 : 0;
    }
    return votes >= QuorumRule.MAJORITY.quorum(configuration.voters().size());
  }
}
