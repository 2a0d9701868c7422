package dev.swarmsim.cli.report;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.advice.Prose;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.run.StageLook;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks whether a quorum of managers is up and connected.
 *
 * <p>The voters are those of the latest leader of the newest Raft group. A manager that is off,
 * paused, locked or failed does not count, and links must work in both directions. A quorum does
 * not imply a leader: an election, lossy links or stalled disks may still delay writes.
 */
final class QuorumStatus {
  /** Raft adds a joining manager before its member starts; for this long it counts as up. */
  private static final long JOIN_NANOS = 5_000_000_000L;

  private final StageLook look;
  private final Set<String> groups = new HashSet<>();

  /** The Raft group of each machine's latest member. Looked up only. */
  private final Map<String, String> groupOf = new HashMap<>();

  /** Voters whose member has not started yet, and until when each counts as up. */
  private final Map<MemberId, Long> joining = new TreeMap<>();

  private String group = "";
  private long term;
  private Configuration voters;
  private int present;
  private boolean lost;
  private boolean reportedLost;
  private String reportedGroup = "";

  QuorumStatus(StageLook look) {
    this.look = look;
  }

  /** Notes a new member, which is counted from its first step. */
  void memberStarted(String node) {
    groupOf.remove(node);
  }

  void stepped(MemberStep step) {
    boolean changed = !step.group().equals(groupOf.put(step.node(), step.group()));
    if (step.raft().role() == Effect.Role.LEADER) {
      changed |= follow(step);
    }
    if (!joining.isEmpty()) {
      changed |= joining.remove(step.raft().id()) != null;
      changed |= joining.values().removeIf(untilNanos -> untilNanos <= step.timeNanos());
    }
    if (changed) {
      count();
    }
  }

  /** Takes the voters from a leader unless it is stale, and returns whether they changed. */
  private boolean follow(MemberStep step) {
    RaftNode leader = step.raft();
    boolean newGroup = groups.add(step.group());
    if (newGroup) {
      group = step.group();
      joining.clear();
    } else if (!step.group().equals(group) || leader.term() < term) {
      return false;
    }
    term = leader.term();
    Configuration latest = leader.configuration();
    if (!newGroup && latest.equals(voters)) {
      return false;
    }
    for (MemberId voter : latest.voters().stream().map(Member::id).toList()) {
      if (!newGroup && !voters.votes(voter) && !liveVoters(latest).containsValue(voter)) {
        joining.put(voter, step.timeNanos() + JOIN_NANOS);
      }
    }
    voters = latest;
    return true;
  }

  /** Counts the largest set of voters that are connected to one of them. */
  void count() {
    if (voters == null) {
      return;
    }
    Set<String> live = liveVoters(voters).keySet();
    present = 0;
    for (String centre : live) {
      long reached =
          live.stream()
              .filter(other -> other.equals(centre) || look.connected(centre, other))
              .count();
      present = Math.max(present, (int) reached + joining.size());
    }
    lost = present < look.quorum(voters.voters().size());
  }

  private Map<String, MemberId> liveVoters(Configuration configuration) {
    var live = new TreeMap<String, MemberId>();
    for (String node : look.liveManagers()) {
      look.member(node)
          .map(RaftNode::id)
          .filter(id -> group.equals(groupOf.get(node)) && configuration.votes(id))
          .ifPresent(id -> live.put(node, id));
    }
    return live;
  }

  /** Returns a line if the quorum was lost or regained since the last call. */
  Optional<StatusLog.Line> change() {
    if (lost == reportedLost) {
      return Optional.empty();
    }
    String what =
        lost
            ? "the quorum is lost"
            : group.equals(reportedGroup) ? "the quorum is back" : "a new cluster has a quorum";
    reportedLost = lost;
    reportedGroup = group;
    int all = voters.voters().size();
    return Optional.of(
        new StatusLog.Line(
            !lost,
            "%s: %s of %s up and connected, %s needed"
                .formatted(what, present, Prose.count(all, "manager"), look.quorum(all))));
  }
}
