package dev.swarmsim.simulator.report;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.cluster.NodeStates;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes the rows about Raft members: role, vote, election timer and messages. */
final class DiagramMembers {

  private static final int MAX_IN_FLIGHT = 128;

  private record Status(
      String group,
      long groupNumber,
      Effect.Role role,
      long term,
      Optional<MemberId> vote,
      Optional<MemberId> leader,
      Configuration configuration) {

    static Status of(String group, RaftNode raft) {
      return new Status(
          group,
          group.isEmpty() ? 0 : QuorumMember.number(group),
          raft.role(),
          raft.term(),
          raft.votedFor(),
          raft.leader(),
          raft.configuration());
    }

    boolean describes(String itsGroup, RaftNode raft) {
      return role == raft.role()
          && term == raft.term()
          && group.equals(itsGroup)
          && vote.equals(raft.votedFor())
          && leader.equals(raft.leader())
          && configuration.equals(raft.configuration());
    }
  }

  private record Written(Status status, long commit, long deadlineNanos) {}

  private final DiagramRows rows;
  private final Map<String, Written> written = new TreeMap<>();
  private final Map<MemberId, String> hosts = new TreeMap<>();
  private final MessageMatcher<Long> inFlight = new MessageMatcher<>(MAX_IN_FLIGHT);
  private final Map<String, Long> groups = new TreeMap<>();
  private long messages;

  DiagramMembers(DiagramRows rows) {
    this.rows = rows;
  }

  /** Writes what has changed in a member. Most steps change little, so it compares first. */
  void update(long timeNanos, String node, String group, RaftNode raft) {
    Written before = written.get(node);
    boolean same = before != null && before.status().describes(group, raft);
    var now =
        new Written(
            same ? before.status() : Status.of(group, raft),
            raft.commitIndex(),
            raft.deadlineNanos());
    written.put(node, now);
    if (!same) {
      writeStatus(node, raft);
    }

    boolean waits = raft.role() != Effect.Role.LEADER && now.deadlineNanos() != Long.MAX_VALUE;
    if (waits && (before == null || before.deadlineNanos() != now.deadlineNanos())) {
      rows.detail(
          "timer", node, rows.micros(timeNanos + (now.deadlineNanos() - raft.clockNanos())));
    }
  }

  private void writeStatus(String node, RaftNode raft) {
    hosts.put(raft.id(), node);
    raft.configuration()
        .members()
        .forEach(member ->
            hosts.putIfAbsent(member.id(), member.address().replaceFirst(":[0-9]+$", "")));
    List<String> voters =
        raft.configuration().voters().stream().map(member -> host(member.id())).toList();
    rows.set(
        "raft",
        node,
        new JsonObject()
            .put("role", NodeStates.word(raft.role()))
            .put("term", raft.term())
            .put("vote", raft.votedFor().map(this::host).orElse(""))
            .put("leader", raft.leader().map(this::host).orElse(""))
            .put("group", group(node))
            .put("voters", voters)
            .put("need", raft.config().quorumRule().quorum(Math.max(1, voters.size())))
            .build());
    rows.set("member", node, true);
    groups.put(node, group(node));
  }

  /** Marks the members that no longer run. Their last status stays, as it does on their disks. */
  void removeStopped(ClusterView look) {
    written.keySet().removeIf(node -> !look.hasMember(node));
    rows.retain("member", written.keySet());
    groups.keySet().removeIf(node -> !written.containsKey(node) && !look.holdsMember(node));
    rows.retain("raft", groups.keySet());
  }

  /** Returns the number of a member's Raft group; a forced new cluster has a higher one. */
  long group(String node) {
    Written member = written.get(node);
    return member == null ? 0 : member.status().groupNumber();
  }

  /** Returns the running member with the newest state. */
  Optional<String> newest() {
    return written.keySet().stream()
        .max(
            Comparator.comparingLong(this::group)
                .thenComparingLong(node -> written.get(node).commit()));
  }

  void writeMessages(RaftStep step) {
    MemberId self = step.raft().id();
    if (step.input() instanceof Input.Received(MemberId from, Message message)) {
      inFlight
          .arrived(from, self, message)
          .ifPresent(id -> write(RaftMessageKind.Label.of(message), "arrived", id, 1));
    }
    for (Effect effect : step.effects()) {
      if (effect instanceof Effect.Send send) {
        var label = RaftMessageKind.Label.of(send.message());
        inFlight.sent(self, send.to(), send.message(), ++messages);
        write(
            label,
            "sent",
            messages,
            List.of(
                step.node(),
                host(send.to()),
                label.kind().name(),
                label.first(),
                label.second(),
                send.message().term()));
      }
    }
  }

  private void write(RaftMessageKind.Label label, String kind, long id, Object value) {
    switch (label.kind()) {
      case PRE_VOTE_REQUEST, PRE_VOTE_REPLY, VOTE_REQUEST, VOTE_REPLY ->
          rows.event(kind, id, value);
      default -> rows.detail(kind, id, value);
    }
  }

  /** Returns the log line for a message, if it is a vote. */
  Optional<String> vote(Effect.Send send) {
    return switch (send.message()) {
      case Message.VoteReply reply ->
          Optional.of(
              (reply.granted() ? "votes for " : "does not vote for ")
                  + host(send.to())
                  + " in term "
                  + reply.term());
      case Message.PreVoteReply reply ->
          Optional.of(
              (reply.granted() ? "would vote for " : "would not vote for ") + host(send.to()));
      default -> Optional.empty();
    };
  }

  /**
   * Writes the quorum; without a Raft group there is no row.
   *
   * @param blocked why writes fail in spite of it, as a clause
   */
  void write(Quorum quorum, Optional<String> blocked) {
    if (quorum.voters().isEmpty()) {
      rows.remove("quorum", "");
      return;
    }
    JsonObject row =
        new JsonObject()
            .put("voters", quorum.voters())
            .put("need", quorum.need())
            .put("up", quorum.up())
            .put("reach", quorum.reach())
            .put("writable", quorum.isReached())
            .put("leader", quorum.leaderName())
            .put("term", quorum.leader().map(QuorumMember::term).orElse(0L))
            .put("rival", quorum.rival().map(QuorumMember::name).orElse(""))
            .put(
                "rivalIsOtherGroup",
                quorum.rival().filter(rival -> rival.group() != quorum.group()).isPresent())
            .put("stale", quorum.stale());
    blocked.ifPresent(clause -> row.put("blocked", clause));
    rows.set("quorum", "", row.build());
  }

  private String host(MemberId id) {
    return hosts.getOrDefault(id, "");
  }

  /** Returns whether a Raft group still has a manager, running or not. */
  boolean exists(long group) {
    return groups.containsValue(group);
  }
}
