package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import dev.swarmsim.simulator.run.repair.DataVersion;
import dev.swarmsim.simulator.run.repair.WriteJournal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The Raft groups of a world: one for each {@code docker swarm init}, including forced new
 * clusters.
 */
public final class RaftGroups {
  private final List<Consumer<StoreEvent<?>>> commitListeners = new ArrayList<>();

  private final Map<Long, String> members = new TreeMap<>();
  private final Map<String, Integer> ages = new TreeMap<>();

  /** The highest applied index of each group, in a mutable one-element array. */
  private final Map<String, long[]> applied = new HashMap<>();

  private final RandomGenerator memberIds;

  /** The groups that began with a backup, and those that were forced from them. */
  private final Set<String> restored = new TreeSet<>();

  /** How often each member has started, on any machine. */
  private final Map<Long, Integer> starts = new HashMap<>();

  private final WriteJournal journal = new WriteJournal();
  private Store latestStore;
  private final Map<String, CommittedState> states = new HashMap<>();

  /** The group in which each machine has last applied an entry. */
  private final Map<String, String> lastGroups = new TreeMap<>();

  public RaftGroups(RandomGenerator memberIds) {
    this.memberIds = memberIds;
  }

  /** Draws a Raft id, 63 bits and never 0, as SwarmKit does. */
  public MemberId newMemberId() {
    return new MemberId((memberIds.nextLong() >>> 1) | 1);
  }

  /** Creates a group with its first member and returns the group's name. */
  public String begin(MemberId first) {
    String group = "group " + (ages.size() + 1);
    ages.put(group, ages.size());
    members.put(first.value(), group);
    return group;
  }

  /** Creates the group of a forced new cluster. */
  public String succeed(MemberId first, String previous) {
    return restored.contains(previous) ? restore(first) : begin(first);
  }

  /** Creates the group of a member whose log comes from a backup. */
  public String restore(MemberId first) {
    // The member may still run in its former group, so its id stays assigned to that.
    String former = of(first);
    String group = begin(first);
    join(first, former);
    restored.add(group);
    return group;
  }

  /** Returns the users' writes in all groups. */
  public WriteJournal journal() {
    return journal;
  }

  /** Notes that a group has the entries of another, up to an index. */
  public void forked(String group, String previous, long index) {
    journal.forked(
        QuorumMember.number(group), new DataVersion(QuorumMember.number(previous), index));
  }

  /** Counts a start of a member. */
  public void started(MemberId member) {
    starts.merge(member.value(), 1, Integer::sum);
  }

  /** Returns how often a member has started. */
  public int starts(MemberId member) {
    return starts.getOrDefault(member.value(), 0);
  }

  /** Returns whether a group began with a backup. */
  public boolean isRestored(String group) {
    return restored.contains(group);
  }

  /** Returns whether any group began with a backup. */
  public boolean anyRestored() {
    return !restored.isEmpty();
  }

  /**
   * Returns whether the members of two groups must not exchange messages. A restored member has
   * forgotten entries and votes, and may have a twin with its id, so it would break Raft's rules in
   * its former group.
   */
  public boolean areSeparated(String one, String other) {
    return !one.isEmpty()
        && !other.isEmpty()
        && !one.equals(other)
        && (restored.contains(one) || restored.contains(other));
  }

  /** Assigns a member to the group of the leader that adds it. */
  public void join(MemberId member, String group) {
    members.put(member.value(), group);
  }

  /** Returns the number of groups created before this one; -1 for an unknown group. */
  public int age(String group) {
    return ages.getOrDefault(group, -1);
  }

  /** Returns whether more than one group has ever begun. */
  public boolean areSeveral() {
    return ages.size() > 1;
  }

  public String of(MemberId member) {
    return members.getOrDefault(member.value(), "");
  }

  /** Records that an entry was applied, and returns whether that is the first time in its group. */
  public boolean firstToCommit(String group, long index) {
    long[] highest = applied.get(group);
    if (highest == null) {
      highest = new long[1];
      applied.put(group, highest);
    }
    if (highest[0] >= index) {
      return false;
    }
    highest[0] = index;
    return true;
  }

  /** Notes the store to which the newest commit was applied. */
  public void committedTo(Store store) {
    latestStore = store;
  }

  /** Returns the store with the newest commit, even if its manager has stopped since. */
  public Optional<Store> latestStore() {
    return Optional.ofNullable(latestStore);
  }

  /** Notes that a machine has a manager of a group, and returns the state of that group. */
  public CommittedState stateFor(String machine, String group) {
    lastGroups.put(machine, group);
    return states.computeIfAbsent(group, _ -> new CommittedState());
  }

  /** Returns the state of the newest group of which some machine still has the data. */
  public Optional<CommittedState> newestState(Predicate<String> isManager) {
    // A loop, because a recording asks this for every machine at every poll.
    String newest = null;
    for (var last : lastGroups.entrySet()) {
      if (isManager.test(last.getKey()) && (newest == null || age(last.getValue()) > age(newest))) {
        newest = last.getValue();
      }
    }
    return Optional.ofNullable(newest).map(states::get);
  }

  /** Adds a listener for the events of each transaction that any group commits. */
  public void onCommit(Consumer<StoreEvent<?>> listener) {
    commitListeners.add(listener);
  }

  /** Passes on the events of a transaction that no member has applied before. */
  public void publish(List<StoreEvent<?>> events) {
    for (int i = 0; i < commitListeners.size(); i++) {
      events.forEach(commitListeners.get(i));
    }
  }
}
