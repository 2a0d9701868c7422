package dev.swarmsim.testkit.raft;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftStatus;
import dev.swarmsim.raft.transport.HostPort;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.scenario.NodeFault;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Changes the membership and the leader of a group, as its operator would: one change of membership
 * at a time, which is repeated through any fault until it is committed.
 */
final class GroupOperator {
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Returns the next change towards a membership, or nothing once it is reached. */
  private interface Goal {
    Optional<MembershipChange> next(Configuration now);
  }

  private final Infrastructure infrastructure;
  private final GroupSoftware<?> software;
  private final Injectors injectors;
  private boolean changing;

  GroupOperator(Infrastructure infrastructure, GroupSoftware<?> software, Injectors injectors) {
    this.infrastructure = infrastructure;
    this.software = software;
    this.injectors = injectors;
  }

  boolean isIdle() {
    return !changing;
  }

  void transferLeadership(RandomGenerator random) {
    Optional<RaftServer> leader = software.leader().flatMap(software::server);
    if (leader.isPresent()) {
      Member target = pick(leader.get().status().configuration().voters(), random);
      infrastructure.log("the leadership is transferred to member " + target.id());
      var _ = leader.get().transferLeadership(target.id());
    }
  }

  void changeMembers(RandomGenerator random) {
    Optional<Configuration> members = settledMembers();
    if (changing || members.isEmpty()) {
      return;
    }
    Member voter = pick(members.get().voters(), random);
    List<Member> learners = members.get().learners();
    var demote = new MembershipChange.AddLearner(voter);
    if (learners.isEmpty()) {
      if (members.get().voters().size() > 1) {
        pursue(
            "member %s is demoted".formatted(voter.id()),
            now -> Optional.<MembershipChange>of(demote).filter(change -> now.votes(voter.id())));
      }
      return;
    }
    Member learner = pick(learners, random);
    var promote = new MembershipChange.AddVoter(learner);
    boolean swaps = random.nextBoolean();
    MembershipChange change =
        swaps
            ? new MembershipChange.Together(
                List.of(promote, demote), MembershipChange.Transition.IMPLICIT)
            : promote;
    pursue(
        "member %s is promoted%s"
            .formatted(learner.id(), swaps ? " in place of member " + voter.id() : ""),
        now -> now.votes(learner.id()) ? Optional.empty() : Optional.of(change));
  }

  void replaceMember(RandomGenerator random) {
    Optional<Configuration> members = settledMembers();
    if (changing || members.isEmpty() || !software.hasSpare()) {
      return;
    }
    Member lost = pick(members.get().members(), random);
    List<Member> voters = members.get().voters();
    long remaining =
        voters.stream()
            .filter(voter -> !voter.equals(lost) && software.nodes().contains(machine(voter)))
            .count();
    if (remaining <= voters.size() / 2) {
      return;
    }
    String machine = machine(lost);
    var _ = injectors.power().crash(List.of(machine), NodeFault.Losing.UNSYNCED);
    Member joiner = software.replace(machine);
    pursue(
        "member %s has lost its disk, and member %s replaces it".formatted(lost.id(), joiner.id()),
        now -> {
          if (now.member(lost.id()).isPresent()) {
            return Optional.of(new MembershipChange.Remove(lost.id()));
          }
          if (now.member(joiner.id()).isEmpty()) {
            return Optional.of(new MembershipChange.AddLearner(joiner));
          }
          return now.votes(joiner.id())
              ? Optional.empty()
              : Optional.of(new MembershipChange.AddVoter(joiner));
        });
  }

  private void pursue(String what, Goal goal) {
    infrastructure.log(what);
    changing = true;
    attempt(goal);
  }

  /** It looks at the membership and not at results, which a crash of the leader withholds. */
  private void attempt(Goal goal) {
    Optional<Configuration> members = settledMembers();
    if (members.isPresent()) {
      Optional<MembershipChange> change = goal.next(members.get());
      if (change.isEmpty()) {
        changing = false;
        return;
      }
      var _ = software.leader().flatMap(software::server).orElseThrow().change(change.get());
    }
    infrastructure.queue().at(infrastructure.nowNanos() + RETRY_NANOS, () -> attempt(goal));
  }

  /** Returns the membership of a leader that has committed its whole log. */
  private Optional<Configuration> settledMembers() {
    return software
        .leader()
        .map(software::status)
        .filter(
            status -> status.commitIndex() == status.lastIndex() && !status.configuration().joint())
        .map(RaftStatus::configuration);
  }

  private static String machine(Member member) {
    return HostPort.parse(member.address()).host();
  }

  private static Member pick(List<Member> members, RandomGenerator random) {
    return members.get(random.nextInt(members.size()));
  }
}
