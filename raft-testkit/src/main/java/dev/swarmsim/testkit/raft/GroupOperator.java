package dev.swarmsim.testkit.raft;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftStatus;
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
  private final ForcedCluster recovery;
  private Optional<Goal> goal = Optional.empty();
  private int replacements;

  /** Whether a member has an empty disk, and has neither stopped nor been admitted. */
  private boolean watching;

  GroupOperator(Infrastructure infrastructure, GroupSoftware<?> software, Injectors injectors) {
    this.infrastructure = infrastructure;
    this.software = software;
    this.injectors = injectors;
    this.recovery = new ForcedCluster(infrastructure, software, injectors.power());
  }

  boolean isIdle() {
    return goal.isEmpty() && !watching;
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
    if (!isIdle() || members.isEmpty()) {
      return;
    }
    Member voter = pick(members.get().voters(), random);
    List<Member> learners = members.get().learners();
    var demote = new MembershipChange.AddLearner(voter);
    if (learners.isEmpty()) {
      if (members.get().voters().size() > 1) {
        pursue(
            "member %s is demoted".formatted(voter.id()),
            now -> Optional.<MembershipChange>of(demote).filter(_ -> now.votes(voter.id())));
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
    if (!isIdle() || members.isEmpty() || replacements == GroupSetup.MAX_REPLACEMENTS) {
      return;
    }
    Member lost = pick(members.get().members(), random);
    List<Member> voters = members.get().voters();
    long remaining =
        voters.stream().filter(voter -> !voter.equals(lost)).filter(software::isInService).count();
    if (remaining > voters.size() / 2) {
      replacements++;
      var _ = replace(GroupSoftware.machine(lost));
    }
  }

  /** Watches a member whose disk was emptied, until it has stopped or has turned out to be new. */
  void replaceIfStopped(String machine) {
    GroupMember<?> member = software.member(machine);
    watching = !member.isRejected() && !member.isAdmitted();
    if (watching) {
      later(() -> replaceIfStopped(machine));
    } else if (member.isRejected()) {
      recover(GroupSoftware.machine(replace(machine)));
    }
  }

  private void recover(String joiner) {
    if (goal.isPresent()) {
      recovery.attempt(joiner);
      later(() -> recover(joiner));
    }
  }

  /** Removes each member that is out of service, adds a new one, and returns that. */
  private Member replace(String machine) {
    var _ = injectors.power().crash(List.of(machine), NodeFault.Losing.UNSYNCED);
    software.retire(machine);
    Member joiner = software.startSpare();
    pursue(
        "member %s has lost its disk, and member %s replaces it"
            .formatted(software.member(machine).self().id(), joiner.id()),
        now -> {
          for (Member member : now.members()) {
            if (software.isRetired(GroupSoftware.machine(member))) {
              return Optional.of(new MembershipChange.Remove(member.id()));
            }
          }
          if (now.member(joiner.id()).isEmpty()) {
            return Optional.of(new MembershipChange.AddLearner(joiner));
          }
          return now.votes(joiner.id())
              ? Optional.empty()
              : Optional.of(new MembershipChange.AddVoter(joiner));
        });
    return joiner;
  }

  /** Begins to work towards a goal, and abandons any other. */
  private void pursue(String what, Goal next) {
    infrastructure.log(what);
    boolean attempting = goal.isPresent();
    goal = Optional.of(next);
    if (!attempting) {
      attempt();
    }
  }

  /** It looks at the membership and not at results, which a crash of the leader withholds. */
  private void attempt() {
    Optional<Configuration> members = settledMembers();
    if (members.isPresent()) {
      Optional<MembershipChange> change = goal.orElseThrow().next(members.get());
      if (change.isEmpty()) {
        goal = Optional.empty();
        return;
      }
      var _ = software.leader().flatMap(software::server).orElseThrow().change(change.get());
    }
    later(this::attempt);
  }

  private void later(Runnable action) {
    infrastructure.queue().at(infrastructure.nowNanos() + RETRY_NANOS, action);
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

  private static Member pick(List<Member> members, RandomGenerator random) {
    return members.get(random.nextInt(members.size()));
  }
}
