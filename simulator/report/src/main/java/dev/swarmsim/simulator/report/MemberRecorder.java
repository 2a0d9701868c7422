package dev.swarmsim.simulator.report;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records the roles, terms, log positions and membership of Raft members. */
final class MemberRecorder {
  /** Number of log changes recorded individually; later ones are sampled. */
  private static final int FINE_LOGS = 20_000;

  private static final long COARSE_NANOS = 250_000_000L;

  private final List<RunTimeline.RoleChange> roles = new ArrayList<>();
  private final List<RunTimeline.LogState> logs = new ArrayList<>();
  private final List<RunTimeline.Membership> memberships = new ArrayList<>();
  private final Map<String, RunTimeline.RoleChange> latestRole = new TreeMap<>();
  private final Map<String, RunTimeline.LogState> latestLog = new TreeMap<>();
  private final Map<MemberId, String> hosts = new TreeMap<>();
  private final Map<String, Configuration> configurations = new TreeMap<>();
  private final Map<String, Long> leaderTerms = new TreeMap<>();

  List<RunTimeline.RoleChange> roles() {
    return roles;
  }

  List<RunTimeline.LogState> logs() {
    return logs;
  }

  List<RunTimeline.Membership> memberships() {
    return memberships;
  }

  /** Returns the host name of a member, or its id if the name is unknown. */
  String host(MemberId id) {
    return hosts.getOrDefault(id, id.toString());
  }

  void started(MemberStart start) {
    role(
        new RunTimeline.RoleChange(
            start.timeNanos(),
            start.node(),
            Effect.Role.FOLLOWER,
            start.durable().hardState().term(),
            ""));
  }

  void stepped(MemberStep step) {
    RaftNode raft = step.raft();
    hosts.put(raft.id(), step.node());
    String leader = raft.leader().map(this::host).orElse("");
    role(
        new RunTimeline.RoleChange(
            step.timeNanos(), step.node(), raft.role(), raft.term(), leader));
    log(
        new RunTimeline.LogState(
            step.timeNanos(), step.node(), raft.commitIndex(), raft.log().lastIndex()));
    if (raft.role() == Effect.Role.LEADER
        && raft.term() >= leaderTerms.getOrDefault(step.group(), 0L)) {
      leaderTerms.put(step.group(), raft.term());
      configuration(step, raft.configuration());
    }
  }

  private void role(RunTimeline.RoleChange now) {
    RunTimeline.RoleChange before = latestRole.put(now.node(), now);
    boolean same =
        before != null
            && before.role() == now.role()
            && before.term() == now.term()
            && before.leader().equals(now.leader());
    if (!same) {
      roles.add(now);
    }
  }

  private void log(RunTimeline.LogState now) {
    RunTimeline.LogState before = latestLog.get(now.node());
    if (before != null && before.commit() == now.commit() && before.last() == now.last()) {
      return;
    }
    boolean fine = logs.size() < FINE_LOGS;
    if (fine || before == null || now.timeNanos() - before.timeNanos() >= COARSE_NANOS) {
      latestLog.put(now.node(), now);
      logs.add(now);
    }
  }

  /** Records the leader's membership, which takes effect when it is appended to the log. */
  private void configuration(MemberStep step, Configuration now) {
    if (now.equals(configurations.put(step.group(), now))) {
      return;
    }
    for (Member member : now.members()) {
      hosts.putIfAbsent(member.id(), hostOf(member.address()));
    }
    List<String> voters = now.voters().stream().map(member -> hostOf(member.address())).toList();
    int quorum = step.raft().config().quorumRule().quorum(voters.size());
    memberships.add(new RunTimeline.Membership(step.timeNanos(), step.group(), voters, quorum));
  }

  static String hostOf(String address) {
    int colon = address.lastIndexOf(':');
    return colon < 0 ? address : address.substring(0, colon);
  }
}
