package dev.swarmsim.raft.watch;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Effect.Role;
import dev.swarmsim.raft.FollowerStatus;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.quorum.Quorums;
import dev.swarmsim.raft.quorum.VoteResult;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Checks the check-quorum and lease rules: a leader without a quorum steps down and serves no lease
 * reads, and voters honor their leases. All times are on the member's own clock.
 */
final class LeadershipWatch {
  /** The quorum is checked every E ticks, so detecting its loss can take almost two intervals. */
  private static final int INTERVALS = 2;

  private static final long NEVER = Long.MIN_VALUE;

  private final Consumer<String> breaches;

  /**
   * Since when the member has led this configuration without a pause. A paused member receives no
   * messages, and a new voter may not have replied yet.
   */
  private long leadingSinceNanos;

  private Configuration led = Configuration.EMPTY;
  private long steppedNanos;

  /** A time after which a quorum is known to have been active. It saves a count at every tick. */
  private long quorumSinceNanos = NEVER;

  private long leaderContactNanos = NEVER;
  private boolean leads;

  LeadershipWatch(Consumer<String> breaches) {
    this.breaches = breaches;
  }

  void stepped(RaftNode raft, Input input, List<Effect> effects) {
    long now = raft.clockNanos();
    RaftConfig config = raft.config();
    boolean slept = now - steppedNanos > 2L * config.heartbeatTicks() * config.tickNanos();
    if (!leads || slept || !Objects.equals(led, raft.configuration())) {
      leadingSinceNanos = now;
      led = raft.configuration();
    }
    steppedNanos = now;
    leads = raft.role() == Role.LEADER;
    if (leads && config.checkQuorum() && input instanceof Input.Woken) {
      checkQuorum(raft, now);
    }
    if (config.reads() == RaftConfig.Reads.LEASE) {
      switch (input) {
        case Input.Received received -> promised(raft, received.message(), effects);
        case Input.Read read when servesRead(effects, read.request()) -> checkLeaseRead(raft, now);
        default -> {}
      }
    }
  }

  private static boolean servesRead(List<Effect> effects, long request) {
    for (Effect effect : effects) {
      if (effect instanceof Effect.ReadReady ready && ready.request() == request) {
        return true;
      }
    }
    return false;
  }

  /**
   * Checks that a read served immediately is within the lease from the last contact with a quorum,
   * allowing for clock drift (dissertation §6.4.1).
   */
  private void checkLeaseRead(RaftNode leader, long now) {
    RaftConfig config = leader.config();
    long promised = (config.electionTicks() - 1) * config.tickNanos();
    long lease = promised / 1000 * (1000 - config.clockDriftPerMille());
    if (!active(leader, now - lease)) {
      breaches.accept(
          "serves a lease read after %d ms without contact with a quorum (dissertation §6.4.1)"
              .formatted(TimeUnit.NANOSECONDS.toMillis(lease)));
    }
  }

  /**
   * Checks that, with lease reads, a member grants no vote for E-1 ticks after contact with a
   * leader, except in a leadership transfer (dissertation §6.4.1).
   */
  private void promised(RaftNode raft, Message message, List<Effect> effects) {
    long now = raft.clockNanos();
    switch (message) {
      case Message.AppendRequest append -> recordLeaderContact(raft, append);
      case Message.Heartbeat heartbeat -> recordLeaderContact(raft, heartbeat);
      case Message.SnapshotChunk chunk -> recordLeaderContact(raft, chunk);
      case Message.VoteRequest request when !request.transfer() && grants(effects) -> {
        long ticks = (now - leaderContactNanos) / raft.config().tickNanos();
        if (leaderContactNanos != NEVER && ticks < raft.config().electionTicks() - 1) {
          breaches.accept(
              "grants a vote %d ticks after contact with a leader whose lease lasts %d (dissertation §6.4.1)"
                  .formatted(ticks, raft.config().electionTicks() - 1));
        }
      }
      default -> {}
    }
  }

  private void recordLeaderContact(RaftNode raft, Message fromLeader) {
    if (fromLeader.term() == raft.term() && raft.role() == Role.FOLLOWER) {
      leaderContactNanos = raft.clockNanos();
    }
  }

  private static boolean grants(List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send send
          && send.message() instanceof Message.VoteReply reply
          && reply.granted()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Checks that a leader steps down after an election timeout without a quorum (dissertation §6.2).
   */
  private void checkQuorum(RaftNode leader, long now) {
    RaftConfig config = leader.config();
    long limitNanos = (INTERVALS * config.electionTicks() + 1) * config.tickNanos();
    if (now - Math.max(leadingSinceNanos, quorumSinceNanos) <= limitNanos) {
      return;
    }
    long recentNanos = now - 2L * config.heartbeatTicks() * config.tickNanos();
    if (now - recentNanos < limitNanos && active(leader, recentNanos)) {
      quorumSinceNanos = recentNanos;
    } else if (!active(leader, now - limitNanos)) {
      breaches.accept(
          "still leads term %d after %d ticks without contact with a quorum (dissertation §6.2)"
              .formatted(leader.term(), limitNanos / config.tickNanos()));
    }
  }

  /** Returns whether a quorum has been active since the given time. */
  private static boolean active(RaftNode leader, long sinceNanos) {
    Configuration configuration = leader.configuration();
    List<FollowerStatus> followers = leader.followers();
    return active(leader, configuration.voters(), followers, sinceNanos)
        && active(leader, configuration.outgoing(), followers, sinceNanos);
  }

  private static boolean active(
      RaftNode leader, List<Member> voters, List<FollowerStatus> followers, long sinceNanos) {
    int active = 0;
    for (Member voter : voters) {
      if (voter.id().equals(leader.id())) {
        active++;
      }
      for (FollowerStatus follower : followers) {
        if (follower.id().equals(voter.id()) && follower.heardNanos() >= sinceNanos) {
          active++;
        }
      }
    }
    return Quorums.votes(leader.config().quorumRule(), voters.size(), active, 0) == VoteResult.WON;
  }
}
