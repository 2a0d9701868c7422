package dev.swarmsim.simulator.run.explain;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Records the elections of one Raft group. Each vote is explained from the voter's state at the
 * time of its reply, which the candidate cannot see.
 */
final class Elections {
  /**
   * The last message that a member received from a leader.
   *
   * @param timeNanos in virtual nanoseconds
   */
  private record LeaderContact(long timeNanos, MemberId leader) {}

  private final Map<MemberId, String> names = new TreeMap<>();
  private final Map<MemberId, LeaderContact> lastContact = new TreeMap<>();
  private final List<Candidacy> candidacies = new ArrayList<>();

  private final BiFunction<String, String, Optional<String>> obstacles;
  private final String voterNoun;

  private record Request(long startedNanos, String candidate, String voter) {}

  /** Looked up only, never iterated. */
  private final Map<Request, String> blocked = new HashMap<>();

  Elections(BiFunction<String, String, Optional<String>> obstacles, String voterNoun) {
    this.voterNoun = voterNoun;
    this.obstacles = obstacles;
  }

  /** Returns what kept a voter from replying when an election started. */
  Optional<String> obstacle(ElectionHistory election, String voter) {
    return Optional.ofNullable(
        blocked.get(new Request(election.startedNanos(), election.candidate(), voter)));
  }

  /** Returns all elections, ordered by start time. */
  List<ElectionHistory> all() {
    return candidacies.stream().map(candidacy -> candidacy.snapshot(this::name)).toList();
  }

  /** Handles the start of a member. A restart ends any election that it had started. */
  void started(RaftStart start) {
    names.forEach((id, name) -> {
      if (name.equals(start.node())) {
        lastContact.remove(id);
      }
    });
    abandon(start, "its daemon had stopped");
  }

  /**
   * Handles the start of a member of another group, whose node can no longer be a candidate here.
   */
  void startedElsewhere(RaftStart start) {
    abandon(start, "it left this Raft group for a new cluster");
  }

  private void abandon(RaftStart start, String reason) {
    for (Candidacy candidacy : candidacies) {
      if (candidacy.open() && candidacy.by(start.node())) {
        candidacy.end(start.timeNanos(), false, reason);
      }
    }
  }

  void stepped(RaftStep step) {
    MemberId self = step.raft().id();
    names.put(self, step.node());
    if (step.input() instanceof Input.Received(MemberId from, Message message)) {
      received(step, self, from, message);
    }
    for (Effect effect : step.effects()) {
      if (effect instanceof Effect.RoleChanged changed) {
        roleChanged(step, self, changed);
      }
    }
  }

  private void received(RaftStep step, MemberId self, MemberId from, Message message) {
    switch (message) {
      case Message.AppendRequest append -> onLeaderMessage(step, self, from, append.term());
      case Message.Heartbeat heartbeat -> onLeaderMessage(step, self, from, heartbeat.term());
      case Message.SnapshotChunk chunk -> onLeaderMessage(step, self, from, chunk.term());
      case Message.VoteRequest request ->
          onVoteRequest(step, self, from, new Ballot(request.term(), request.tip(), false));
      case Message.PreVoteRequest request ->
          onVoteRequest(step, self, from, new Ballot(request.term(), request.tip(), true));
      case Message.VoteReply reply -> {
        if (reply.granted()) {
          onVoteGranted(self, from, reply.term(), false);
        }
      }
      case Message.PreVoteReply reply -> {
        if (reply.granted()) {
          onVoteGranted(self, from, reply.term(), true);
        }
      }
      case Message.AppendAccepted reply -> {}
      case Message.AppendRejected reply -> {}
      case Message.HeartbeatReply reply -> {}
      case Message.SnapshotReply reply -> {}
      case Message.ReadRequest request -> {}
      case Message.ReadReply reply -> {}
      case Message.TimeoutNow order -> {}
    }
  }

  private void onVoteGranted(MemberId self, MemberId voter, long term, boolean preVote) {
    latest(self)
        .filter(open -> open.matches(self, term, preVote))
        .ifPresent(open -> open.delivered(voter));
  }

  private void onLeaderMessage(RaftStep step, MemberId self, MemberId from, long term) {
    if (term == step.raft().term()) {
      lastContact.put(self, new LeaderContact(step.timeNanos(), from));
    }
  }

  /**
   * The content of a vote or pre-vote request.
   *
   * @param tip the end of the candidate's log
   */
  private record Ballot(long term, LogPosition tip, boolean preVote) {}

  private void onVoteRequest(RaftStep step, MemberId self, MemberId from, Ballot ballot) {
    // Repeated pre-votes share a term; the request belongs to the latest.
    for (Candidacy candidacy : candidacies.reversed()) {
      if (candidacy.matches(from, ballot.term(), ballot.preVote())) {
        boolean granted = granted(step, from);
        String reason =
            granted ? grantedBecause(step, ballot) : rejectedBecause(step, self, ballot);
        candidacy.vote(
            self, new ElectionHistory.Vote(step.timeNanos(), step.node(), granted, reason));
        return;
      }
    }
  }

  private static boolean granted(RaftStep step, MemberId to) {
    return step.effects().stream()
        .anyMatch(effect ->
            effect instanceof Effect.Send send
                && send.to().equals(to)
                && switch (send.message()) {
                  case Message.VoteReply reply -> reply.granted();
                  case Message.PreVoteReply reply -> reply.granted();
                  default -> false;
                });
  }

  private static String grantedBecause(RaftStep step, Ballot ballot) {
    LogPosition own = step.raft().log().last();
    return ballot.tip().equals(own)
        ? "its log is the same as the candidate's"
        : "the candidate's log is newer than its own (%s after %s)"
            .formatted(words(ballot.tip()), words(own));
  }

  private String rejectedBecause(RaftStep step, MemberId self, Ballot ballot) {
    LogPosition own = step.raft().log().last();
    if (step.raft().term() > ballot.term()) {
      return String.format(
          Locale.ROOT, "its own term is already %d, which is higher", step.raft().term());
    }
    Optional<MemberId> votedFor = step.raft().votedFor();
    if (!ballot.preVote() && step.raft().term() == ballot.term() && votedFor.isPresent()) {
      return votedFor.get().equals(self) && step.raft().role() == Effect.Role.CANDIDATE
          ? "it is a candidate itself"
          : "it has already voted for %s".formatted(name(votedFor.get()));
    }
    if (own.compareTo(ballot.tip()) > 0) {
      return "its log is more up to date (%s; the candidate's ends at %s)"
          .formatted(words(own), words(ballot.tip()));
    }
    LeaderContact last = lastContact.get(self);
    if (last != null) {
      return "its last contact with leader %s was %s ago"
          .formatted(name(last.leader()), ago(step.timeNanos() - last.timeNanos()));
    }
    return "it may not vote";
  }

  private void roleChanged(RaftStep step, MemberId self, Effect.RoleChanged changed) {
    switch (changed.role()) {
      case CANDIDATE -> {
        close(step, self, "a majority would vote for it, so the election can start");
        startElection(step, self, changed.term(), false);
      }
      case PRE_CANDIDATE -> {
        close(step, self, "no majority in time");
        startElection(step, self, changed.term() + 1, true);
      }
      case LEADER -> {
        if (latest(self).isEmpty()) {
          // A member that is a quorum by itself wins in the same step that starts its election.
          startElection(step, self, changed.term(), false);
        }
        latest(self)
            .ifPresent(open -> open.end(step.timeNanos(), true, "leads term " + changed.term()));
        lastContact.put(self, new LeaderContact(step.timeNanos(), self));
      }
      case FOLLOWER -> {
        if (leads(self)) {
          // It was its own leader until now, so its wait for another leader starts here.
          lastContact.put(self, new LeaderContact(step.timeNanos(), self));
        }
        latest(self)
            .ifPresent(open ->
                open.end(
                    step.timeNanos(),
                    false,
                    changed
                        .leader()
                        .map(leader -> name(leader) + " leads term " + changed.term())
                        .orElse("it received a message with term " + changed.term())));
      }
    }
  }

  /** Ends a member's open election because it starts a new one. */
  private void close(RaftStep step, MemberId self, String ifPreVote) {
    latest(self)
        .ifPresent(open -> {
          boolean won = open.preVote() && step.raft().role() == Effect.Role.CANDIDATE;
          open.end(step.timeNanos(), won, open.preVote() ? ifPreVote : "no majority in time");
        });
  }

  private Optional<Candidacy> latest(MemberId self) {
    return candidacies.reversed().stream()
        .filter(candidacy -> candidacy.open() && candidacy.by(self))
        .findFirst();
  }

  private void startElection(RaftStep step, MemberId self, long term, boolean preVote) {
    for (Member member : step.raft().configuration().voters()) {
      Optional.ofNullable(names.get(member.id()))
          .ifPresent(voter ->
              obstacles
                  .apply(step.node(), voter)
                  .ifPresent(
                      why -> blocked.put(new Request(step.timeNanos(), step.node(), voter), why)));
    }
    candidacies.add(
        new Candidacy(
            step.timeNanos(),
            step.node(),
            self,
            term,
            preVote,
            cause(step, self),
            step.raft().configuration(),
            step.raft().config().quorumRule()));
  }

  private String cause(RaftStep step, MemberId self) {
    if (step.input() instanceof Input.Received(MemberId from, Message.TimeoutNow order)) {
      return "leader %s transferred leadership to it".formatted(name(from));
    }
    if (step.raft().configuration().voters().size() == 1) {
      return "it is the only " + voterNoun;
    }
    LeaderContact last = lastContact.get(self);
    if (leads(self)) {
      return "it was leader until %s ago, and no other leader has contacted it since"
          .formatted(ago(step.timeNanos() - last.timeNanos()));
    }
    return last == null
        ? "no leader has contacted it since it started"
        : "it received no heartbeat from leader %s for %s"
            .formatted(name(last.leader()), ago(step.timeNanos() - last.timeNanos()));
  }

  /** Returns whether the last leader known to a member is the member itself. */
  private boolean leads(MemberId self) {
    return lastContact.containsKey(self) && lastContact.get(self).leader().equals(self);
  }

  private String name(MemberId id) {
    return names.getOrDefault(id, id.toString());
  }

  private static String words(LogPosition position) {
    return String.format(Locale.ROOT, "entry %d of term %d", position.index(), position.term());
  }

  /** Formats a duration in whole milliseconds; more digits would be noise. */
  private static String ago(long nanos) {
    long millis = 1_000_000;
    return Durations.format(nanos / millis * millis);
  }
}
