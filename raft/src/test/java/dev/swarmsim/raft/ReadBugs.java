package dev.swarmsim.raft;

import static dev.swarmsim.raft.Invariants.LINEARIZABILITY;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Bugs that cause stale reads with late replies, leadership transfers or leases. */
final class ReadBugs {
  private ReadBugs() {}

  static List<PlantedBug> all() {
    return List.of(
        PlantedBug.of(
            "M53a",
            "a late heartbeat reply confirms the latest read",
            "etcd/raft read_only.go, recvAck",
            Profile.lateReads(),
            RuleOverrides.inHost(IgnoresRounds::new),
            LINEARIZABILITY),
        PlantedBug.of(
            "M53b",
            "a read is confirmed by the heartbeat round before it",
            "etcd/raft read_only.go, maybeAdvance",
            Profile.stalledReads(),
            RuleOverrides.in(_ -> new AcceptsPreviousRound()),
            LINEARIZABILITY),
        PlantedBug.of(
            "M53c",
            "a heartbeat reply from an older term confirms a read",
            "paper §5.1",
            Profile.lateReads(),
            RuleOverrides.in(_ -> new ElectionBugs.AcceptsOldTerms(Message.HeartbeatReply.class)),
            LINEARIZABILITY),
        PlantedBug.of(
            "M53d",
            "the reply to a heartbeat from an older term echoes its round in the new term",
            "this library; etcd/raft replies without the read context",
            Profile.lateReads(),
            RuleOverrides.inHost(EchoesStaleRound::new),
            LINEARIZABILITY),
        PlantedBug.of(
            "M54a",
            "a late read index completes a follower's later reads",
            "etcd/raft read_only.go, ReadState",
            Profile.lateReads(),
            RuleOverrides.inHost(IgnoresReadNumbers::new),
            LINEARIZABILITY),
        PlantedBug.of(
            "M54b",
            "a follower reuses its read numbers after a restart",
            "etcd/raft read_only.go, ReadState",
            Profile.lateReads(),
            RuleOverrides.inHost(ReusesReadNumbers::new),
            LINEARIZABILITY),
        PlantedBug.of(
            "M55a",
            "a leader serves reads without a quorum during a transfer",
            "dissertation §3.10, §6.4",
            Profile.transferReads(),
            RuleOverrides.inHost(ReadsLocallyInTransfer::new),
            LINEARIZABILITY),
        PlantedBug.of(
            "M55b",
            "a leader keeps its lease during a transfer",
            "dissertation §6.4.1",
            Profile.leaseTransfers(),
            RuleOverrides.in(_ -> new KeepsLease()),
            LINEARIZABILITY),
        PlantedBug.of(
            "M55c",
            "a lease resumes when a transfer times out",
            "dissertation §3.10, §6.4.1",
            Profile.leaseTransfers(),
            RuleOverrides.in(_ -> new ResumesLease()),
            LINEARIZABILITY),
        PlantedBug.of(
            "M56",
            "a late heartbeat reply renews the lease from the latest round",
            "dissertation §6.4.1",
            Profile.lateLeases(),
            RuleOverrides.inHost(IgnoresRounds::new),
            LINEARIZABILITY));
  }

  /** Counts every heartbeat reply for the latest round. */
  private static final class IgnoresRounds extends HostRules {
    private long round;

    @Override
    Message outgoing(SimMember member, Message message) {
      if (message instanceof Message.Heartbeat heartbeat) {
        round = heartbeat.round();
      }
      return message;
    }

    @Override
    Optional<Input.Received> incoming(SimMember member, Input.Received received) {
      if (received.message() instanceof Message.HeartbeatReply reply) {
        // A constant clock reading keeps the drift detector from ending the lease.
        var latest = new Message.HeartbeatReply(reply.term(), round, 0);
        return Optional.of(new Input.Received(received.from(), latest));
      }
      return Optional.of(received);
    }
  }

  private static final class AcceptsPreviousRound extends SafetyRules {
    @Override
    boolean readConfirmed(long confirmedRound, long roundOfRead) {
      return super.readConfirmed(confirmedRound, roundOfRead - 1);
    }
  }

  private static final class EchoesStaleRound extends HostRules {
    private long round;

    @Override
    Optional<Input.Received> incoming(SimMember member, Input.Received received) {
      if (received.message() instanceof Message.Heartbeat heartbeat) {
        round = heartbeat.round();
      }
      return Optional.of(received);
    }

    @Override
    Message outgoing(SimMember member, Message message) {
      return message instanceof Message.HeartbeatReply reply
          ? new Message.HeartbeatReply(reply.term(), round, reply.clockNanos())
          : message;
    }
  }

  /** Treats every read index as the reply to the latest request. */
  private static final class IgnoresReadNumbers extends HostRules {
    private long number;

    @Override
    Message outgoing(SimMember member, Message message) {
      if (message instanceof Message.ReadRequest request) {
        number = request.number();
      }
      return message;
    }

    @Override
    Optional<Input.Received> incoming(SimMember member, Input.Received received) {
      if (received.message() instanceof Message.ReadReply reply) {
        var latest = new Message.ReadReply(reply.term(), number, reply.index());
        return Optional.of(new Input.Received(received.from(), latest));
      }
      return Optional.of(received);
    }
  }

  /** Fixes the draw of {@link ConfirmedReads#nextNumber}, which it recognizes by its bound. */
  private static final class ReusesReadNumbers extends HostRules {
    @Override
    RandomGenerator random(RandomGenerator own) {
      return new RandomGenerator() {
        @Override
        public long nextLong() {
          return own.nextLong();
        }

        @Override
        public long nextLong(long bound) {
          return bound == 1L << 62 ? 0 : own.nextLong(bound);
        }
      };
    }
  }

  /** Assumes that the state is current because a transfer blocks proposals. */
  private static final class ReadsLocallyInTransfer extends HostRules {
    private long term;
    private long endNanos;

    @Override
    Message outgoing(SimMember member, Message message) {
      if (message instanceof Message.TimeoutNow) {
        term = message.term();
        endNanos =
            member.node().clockNanos() + member.node().config().electionTicks() * Harness.TICK;
      }
      return message;
    }

    @Override
    boolean readsLocally(SimMember member) {
      RaftNode node = member.node();
      return member.leads()
          && node.term() == term
          && node.clockNanos() < endNanos
          && node.appliedIndex() == node.log().lastIndex();
    }
  }

  private static final class KeepsLease extends SafetyRules {
    @Override
    long leaseSuspendedUntil(long transferEndNanos) {
      return Long.MIN_VALUE;
    }
  }

  private static final class ResumesLease extends SafetyRules {
    @Override
    long leaseSuspendedUntil(long transferEndNanos) {
      return transferEndNanos;
    }
  }
}
