package dev.swarmsim.simulator.world.node;

import dev.swarmsim.raft.MemberId;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** The Raft groups of a world: each swarm that was begun is one, a forced new cluster too. */
public final class RaftGroups {
  private final Map<Long, String> members = new TreeMap<>();
  private final Map<String, Integer> ages = new TreeMap<>();
  private final Map<String, Long> committed = new TreeMap<>();

  private final RandomGenerator memberIds;

  public RaftGroups(RandomGenerator memberIds) {
    this.memberIds = memberIds;
  }

  /** Draws a Raft id, 63 bits and never 0, as SwarmKit does. */
  public MemberId newMemberId() {
    return new MemberId((memberIds.nextLong() >>> 1) | 1);
  }

  /** Begins a new one with that member. */
  public String begin(MemberId first) {
    String group = String.format(Locale.ROOT, "group %d", ages.size() + 1);
    ages.put(group, ages.size());
    members.put(first.value(), group);
    return group;
  }

  /** A member belongs to the group of the manager that takes it in. */
  public void join(MemberId member, String group) {
    members.put(member.value(), group);
  }

  /** How many began before that one. */
  public int age(String group) {
    return ages.getOrDefault(group, -1);
  }

  public String of(MemberId member) {
    return members.getOrDefault(member.value(), "");
  }

  /** Whether nobody in the group has applied that entry before. */
  public boolean firstToCommit(String group, long index) {
    if (committed.getOrDefault(group, 0L) >= index) {
      return false;
    }
    committed.put(group, index);
    return true;
  }
}
