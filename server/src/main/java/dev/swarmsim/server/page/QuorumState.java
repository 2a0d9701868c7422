package dev.swarmsim.server.page;

import dev.swarmsim.simulator.inspect.RaftPage;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.WorldChange.CutLink;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Quorum status, computed from machines, links and membership. It does not rely on a manager's view
 * of its peers, so that a stale leader can be shown as one.
 *
 * @param voters voters of the newest membership
 * @param together largest set of running voters with a two-way link to one of them, including that
 *     one
 * @param leader their leader with the highest term; empty if there is none
 */
public record QuorumState(List<String> voters, List<String> together, String leader) {

  public QuorumState {
    voters = List.copyOf(voters);
    together = List.copyOf(together);
  }

  /** Computes the current status. Call it on the world's thread. */
  public static QuorumState of(WorldStage stage) {
    return of(members(stage), stage.look().machines().cut());
  }

  /** Returns the running Raft members by node name. */
  static SortedMap<String, RaftPage> members(WorldStage stage) {
    var members = new TreeMap<String, RaftPage>();
    for (NodeView node : stage.nodes()) {
      if (node.up() && !node.role().isEmpty()) {
        stage.look().raft(node.name()).ifPresent(raft -> members.put(node.name(), raft));
      }
    }
    return members;
  }

  /**
   * Computes the status.
   *
   * @param members running Raft members by node name
   * @param cut blocked links
   */
  static QuorumState of(SortedMap<String, RaftPage> members, List<CutLink> cut) {
    List<String> voters = List.of();
    RaftPage newest = null;
    for (RaftPage member : members.values()) {
      if (newest == null || isNewer(member, newest)) {
        newest = member;
        voters = member.voters().stream().sorted().toList();
      }
    }
    List<String> best = List.of();
    String leader = "";
    long term = -1;
    for (String node : voters) {
      if (!members.containsKey(node)) {
        continue;
      }
      var reached = new TreeSet<String>();
      for (String other : voters) {
        if (members.containsKey(other) && connected(node, other, cut)) {
          reached.add(other);
        }
      }
      RaftPage member = members.get(node);
      boolean leads = member.role().equals("leader");
      boolean better =
          reached.size() > best.size()
              || (reached.size() == best.size() && leads && member.term() > term);
      if (better) {
        best = List.copyOf(reached);
        leader = leads ? node : "";
        term = leads ? member.term() : -1;
      }
    }
    return new QuorumState(voters, best, leader);
  }

  /** Compares by group (a forced new cluster is newer), then by commit index. */
  private static boolean isNewer(RaftPage one, RaftPage other) {
    int byGroup = one.group().compareTo(other.group());
    return byGroup != 0 ? byGroup > 0 : one.log().commit() > other.log().commit();
  }

  private static boolean connected(String a, String b, List<CutLink> cut) {
    return a.equals(b) || !(cut.contains(new CutLink(a, b)) || cut.contains(new CutLink(b, a)));
  }

  /** Returns the size of a majority. */
  public int majority() {
    return voters.size() / 2 + 1;
  }

  /** Returns how many voters may fail. */
  public int tolerance() {
    return tolerance(majority());
  }

  /** Returns how many voters may fail if the quorum rule needs this many votes. */
  public int tolerance(int needed) {
    return voters.isEmpty() ? 0 : voters.size() - needed;
  }

  /** Returns whether a majority of voters is connected. */
  public boolean writable() {
    return writable(majority());
  }

  /** Returns whether this many voters are connected. */
  public boolean writable(int needed) {
    return !voters.isEmpty() && together.size() >= needed;
  }
}
