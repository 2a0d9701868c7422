package dev.swarmsim.testkit.raft;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.fault.PowerInjector;
import dev.swarmsim.simulator.scenario.NodeFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Plays {@link GroupOperation#EMPTY_DISK}. An empty disk does harm if another member lags behind
 * and the rest are away, so this also draws power cuts and changes of the members around it.
 */
final class DiskLoss {
  private static final long SHORTEST_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /** Up to 8 s: a group that lacks a founder takes its first command after more than 3 s. */
  private static final int FOUNDING_DOUBLINGS = 14;

  /** Up to 2 s. */
  private static final int DOUBLINGS = 12;

  private final Infrastructure infrastructure;
  private final GroupSoftware<?> software;
  private final PowerInjector power;
  private final GroupOperator operator;
  private final Set<GroupOperation> operations;
  private final List<String> off = new ArrayList<>();
  private int timers;

  DiskLoss(
      Infrastructure infrastructure,
      GroupSoftware<?> software,
      PowerInjector power,
      GroupOperator operator,
      Set<GroupOperation> operations) {
    this.infrastructure = infrastructure;
    this.software = software;
    this.power = power;
    this.operator = operator;
    this.operations = operations;
  }

  boolean isIdle() {
    return timers == 0;
  }

  void begin(RandomGenerator random, boolean founding) {
    if (random.nextBoolean()) {
      cutPower(List.of(anyMember(random)));
    }
    switch (random.nextInt(4)) {
      case 0 -> ifDrawn(GroupOperation.CHANGE_MEMBERS, () -> operator.changeMembers(random));
      case 1 -> ifDrawn(GroupOperation.REPLACE_MEMBER, () -> operator.replaceMember(random));
      default -> {}
    }
    after(delayNanos(random, founding ? FOUNDING_DOUBLINGS : DOUBLINGS), () -> lose(random));
  }

  private void ifDrawn(GroupOperation operation, Runnable action) {
    if (operations.contains(operation)) {
      action.run();
    }
  }

  private void lose(RandomGenerator random) {
    String victim = anyMember(random);
    if (software.configurations().allMatch(members -> survives(members, victim))) {
      cutPower(random.nextBoolean() ? software.nodes() : List.of(victim));
      infrastructure.machine(victim).disk().wipe();
      software.member(victim).emptyDisk();
      infrastructure.log("the disk of %s is emptied".formatted(victim));
      operator.replaceIfStopped(victim);
    }
    for (String name : off) {
      after(delayNanos(random, DOUBLINGS), () -> power.restart(List.of(name)));
    }
  }

  /** Returns whether each quorum has a member that keeps its disk, and so each committed entry. */
  private boolean survives(Configuration members, String victim) {
    return halfSurvives(members.voters(), victim) && halfSurvives(members.outgoing(), victim);
  }

  private boolean halfSurvives(List<Member> voters, String victim) {
    long lost =
        voters.stream()
            .map(GroupSoftware::machine)
            .filter(name -> name.equals(victim) || software.isRetired(name))
            .count();
    return 2 * lost <= voters.size();
  }

  private void cutPower(List<String> names) {
    var _ = power.crash(names, NodeFault.Losing.UNSYNCED);
    names.stream().filter(name -> !off.contains(name)).forEach(off::add);
  }

  private String anyMember(RandomGenerator random) {
    return software.nodes().get(random.nextInt(software.nodes().size()));
  }

  /** Draws a delay; short ones are as frequent as long ones. */
  private static long delayNanos(RandomGenerator random, int doublings) {
    long least = SHORTEST_NANOS << random.nextInt(doublings);
    return random.nextLong(least, 2 * least);
  }

  private void after(long nanos, Runnable action) {
    timers++;
    infrastructure
        .queue()
        .at(
            infrastructure.nowNanos() + nanos,
            () -> {
              timers--;
              action.run();
            });
  }
}
