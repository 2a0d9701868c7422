package dev.swarmsim.testkit.raft;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.LogView;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.host.RaftStatus;
import dev.swarmsim.raft.host.Rescue;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.fault.PowerInjector;
import dev.swarmsim.simulator.scenario.NodeFault;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Forces a new cluster by the steps of the manual, if a lost disk has taken the quorum. */
final class ForcedCluster {
  /** Time for new members to be admitted, which may bring the quorum back. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Infrastructure infrastructure;
  private final GroupSoftware<?> software;
  private final PowerInjector power;
  private long lostSinceNanos = Long.MAX_VALUE;

  /** The survivor that is stopped and not forced yet. */
  private Optional<String> chosen = Optional.empty();

  ForcedCluster(Infrastructure infrastructure, GroupSoftware<?> software, PowerInjector power) {
    this.infrastructure = infrastructure;
    this.software = software;
    this.power = power;
  }

  /**
   * Takes the next step, if one is due.
   *
   * @param joiner the new member, which keeps running
   */
  void attempt(String joiner) {
    if (chosen.isEmpty()) {
      List<String> survivors = software.nodes().stream().filter(software::takesPart).toList();
      long nowNanos = infrastructure.nowNanos();
      boolean lost =
          hasFinalLogs(survivors) && survivors.stream().noneMatch(one -> canWin(one, survivors));
      lostSinceNanos = lost ? Math.min(lostSinceNanos, nowNanos) : Long.MAX_VALUE;
      if (lost && nowNanos - lostSinceNanos >= PATIENCE_NANOS) {
        stopGroup(Collections.max(survivors, Comparator.comparing(one -> log(one).last())), joiner);
      }
    }
    chosen.ifPresent(this::force);
  }

  private boolean hasFinalLogs(List<String> survivors) {
    return software.nodes().stream().allMatch(software::up)
        && survivors.stream().map(this::log).allMatch(log -> log.durableIndex() == log.lastIndex());
  }

  private boolean canWin(String candidate, List<String> survivors) {
    LogPosition last = log(candidate).last();
    List<String> granting =
        survivors.stream().filter(voter -> log(voter).last().compareTo(last) <= 0).toList();
    RaftStatus status = software.status(candidate);
    Configuration members = status.configuration();
    return members.votes(status.id())
        && isMajority(granting, members.voters())
        && (!members.joint() || isMajority(granting, members.outgoing()));
  }

  private static boolean isMajority(List<String> machines, List<Member> voters) {
    return voters.stream().map(GroupSoftware::machine).filter(machines::contains).count()
        > voters.size() / 2;
  }

  private LogView log(String name) {
    return software.member(name).log();
  }

  private void stopGroup(String survivor, String joiner) {
    List<String> old =
        software.everInstalled().stream().filter(one -> !one.equals(joiner)).toList();
    var _ = power.crash(old, NodeFault.Losing.UNSYNCED);
    old.stream().filter(name -> !name.equals(survivor)).forEach(software::retire);
    software.member(survivor).setInstalled(false);
    chosen = Optional.of(survivor);
  }

  private void force(String survivor) {
    Member self = software.member(survivor).self();
    try {
      var _ =
          Rescue.forceNewCluster(new Storage.OnDisk(infrastructure.machine(survivor).disk()), self);
    } catch (DiskException faulty) {
      // The next attempt repeats it.
      return;
    }
    infrastructure.log("a new cluster is forced on member " + self.id());
    chosen = Optional.empty();
    lostSinceNanos = Long.MAX_VALUE;
    software.member(survivor).setInstalled(true);
    var _ = power.restart(List.of(survivor));
  }
}
