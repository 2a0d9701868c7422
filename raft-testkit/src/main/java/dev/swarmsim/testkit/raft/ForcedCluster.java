package dev.swarmsim.testkit.raft;

import dev.swarmsim.raft.LogView;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.host.Rescue;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.fault.PowerInjector;
import dev.swarmsim.simulator.scenario.NodeFault;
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
      Optional<String> best = bestSurvivor().filter(this::lacksQuorum);
      long nowNanos = infrastructure.nowNanos();
      lostSinceNanos = best.isEmpty() ? Long.MAX_VALUE : Math.min(lostSinceNanos, nowNanos);
      if (nowNanos - lostSinceNanos >= PATIENCE_NANOS) {
        stopGroup(best.orElseThrow(), joiner);
      }
    }
    chosen.ifPresent(this::force);
  }

  /** Returns the member with the latest last entry; empty while a log is unknown or not synced. */
  private Optional<String> bestSurvivor() {
    List<String> admitted = software.nodes().stream().filter(software::takesPart).toList();
    boolean known =
        software.nodes().stream().allMatch(software::up)
            && admitted.stream()
                .map(this::log)
                .allMatch(log -> log.durableIndex() == log.lastIndex());
    return known
        ? admitted.stream().max(Comparator.comparing(name -> log(name).last()))
        : Optional.empty();
  }

  private LogView log(String name) {
    return software.member(name).log();
  }

  private boolean lacksQuorum(String survivor) {
    var members = software.status(survivor).configuration();
    return !software.hasQuorum(members.voters())
        || (members.joint() && !software.hasQuorum(members.outgoing()));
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
