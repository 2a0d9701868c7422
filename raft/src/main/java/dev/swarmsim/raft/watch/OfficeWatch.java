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
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Checks the check-quorum and lease rules: a leader without a quorum steps down and serves no lease
 * reads, and voters honor their leases. All times are on the member's own clock.
 */
final class OfficeWatch {
  /** The quorum is checked every E ticks, so detecting its loss can take almost two intervals. */
  private static final int INTERVALS = 2;

  private static final long NEVER = Long.MIN_VALUE;

  private final Consumer<String> breaches;

  /**
   * Since when the member has led this configuration without a pause. A paused member receives no
   * messages, and a new voter may not have replied yet.
   */
  private long inOfficeSinceNanos;

  private Configuration led = Configuration.EMPTY;
  private long steppedNanos;
  private long leaderHeardNanos = NEVER;
  private boolean leads;

  OfficeWatch(Consumer<String> breaches) {
    this.breaches = breaches;
  }

  void stepped(RaftNode raft, Input input, List<Effect> effects) {
    long now = raft.clockNanos();
    RaftConfig config = raft.config();
    boolean slept = now - steppedNanos > 2L * config.heartbeatTicks() * config.tickNanos();
    if (!leads || slept || !led.equals(raft.configuration())) {
      inOfficeSinceNanos = now;
      led = raft.configuration();
    }
    steppedNanos = now;
    leads = raft.role() == Role.LEADER;
    if (leads && config.checkQuorum() && input instanceof Input.Woken) {
      hears(raft, now);
    }
    if (config.reads() == RaftConfig.Reads.LEASE) {
      switch (input) {
        case Input.Received received -> promised(raft, received.message(), effects);
        case Input.Read read when answers(effects, read.request()) -> counted(raft, now);
        default -> {}
      }
    }
  }

  private static boolean answers(List<Effect> effects, long request) {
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
  private void counted(RaftNode leader, long now) {
    RaftConfig config = leader.config();
    long promised = (config.electionTicks() - 1) * config.tickNanos();
    long lease = promised / 1000 * (1000 - config.clockDriftPerMille());
    if (!heard(leader, now - lease)) {
      breaches.accept(
          "answers a read at once though it has heard no quorum for a lease of %d ms (dissertation §6.4.1)"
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
      case Message.AppendRequest append -> hear(raft, append);
      case Message.Heartbeat heartbeat -> hear(raft, heartbeat);
      case Message.SnapshotChunk chunk -> hear(raft, chunk);
      case Message.VoteRequest request when !request.transfer() && grants(effects) -> {
        long ticks = (now - leaderHeardNanos) / raft.config().tickNanos();
        if (leaderHeardNanos != NEVER && ticks < raft.config().electionTicks() - 1) {
          breaches.accept(
              "gives a vote %d ticks after it heard a leader that may count on %d (dissertation §6.4.1)"
                  .formatted(ticks, raft.config().electionTicks() - 1));
        }
      }
      default -> {}
    }
  }

  private void hear(RaftNode raft, Message fromLeader) {
    if (fromLeader.term() == raft.term() && raft.role() == Role.FOLLOWER) {
      leaderHeardNanos = raft.clockNanos();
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
  private void hears(RaftNode leader, long now) {
    RaftConfig config = leader.config();
    long patience = (INTERVALS * config.electionTicks() + 1) * config.tickNanos();
    if (now - inOfficeSinceNanos <= patience) {
      return;
    }
    if (!heard(leader, now - patience)) {
      breaches.accept(
          "leads term %d though it has heard no quorum for %d ticks (dissertation §6.2)"
              .formatted(leader.term(), patience / config.tickNanos()));
    }
  }

  /** Returns whether a quorum has been active since the given time. */
  private static boolean heard(RaftNode leader, long sinceNanos) {
    Configuration configuration = leader.configuration();
    List<FollowerStatus> followers = leader.followers();
    return heard(leader, configuration.voters(), followers, sinceNanos)
        && heard(leader, configuration.outgoing(), followers, sinceNanos);
  }

  private static boolean heard(
      RaftNode leader, List<Member> voters, List<FollowerStatus> followers, long sinceNanos) {
    int heard = 0;
    for (Member voter : voters) {
      if (voter.id().equals(leader.id())) {
        heard++;
      }
      for (FollowerStatus follower : followers) {
        if (follower.id().equals(voter.id()) && follower.heardNanos() >= sinceNanos) {
          heard++;
        }
      }
    }
    return Quorums.votes(leader.config().quorumRule(), voters.size(), heard, 0) == VoteResult.WON;
  }
}
