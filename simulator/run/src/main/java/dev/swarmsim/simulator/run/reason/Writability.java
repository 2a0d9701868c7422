package dev.swarmsim.simulator.run.reason;

import dev.swarmsim.raft.ElectionRules;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import dev.swarmsim.simulator.run.quorum.RaftGroupTable;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Decides the fact {@code writable}: whether a write that a client sends now, to the best of the
 * managers, commits in time. The present leader must commit it, and no fault is assumed to end.
 *
 * <p>It follows the way of a write without sending one, so it changes no trace. Slow disks and
 * links count with their mean. Near the timeout, chance and queues decide, so there it also counts
 * whether the latest real write has timed out.
 */
public final class Writability {
  /** A write is near the timeout if a queue of so many would exceed it. */
  private static final int QUEUED_WRITES = 20;

  private final WritePath path;
  private final RaftGroupTable groups;
  private final QuorumMember member;
  private final String centre;
  private final RaftNode raft;
  private final int need;

  private Writability(WritePath path, RaftGroupTable groups, QuorumMember member) {
    this.path = path;
    this.groups = groups;
    this.member = member;
    this.centre = member.name();
    this.raft = path.member(centre);
    this.need = member.need();
  }

  /** Returns what stops a write at the time of each call; empty if the cluster is writable. */
  public static Supplier<Optional<FactReason>> watch(WritePath path) {
    return path.infrastructure()
        .changes()
        .keep(EnumSet.of(WorldPart.MACHINES), () -> obstacle(path));
  }

  private static Optional<FactReason> obstacle(WritePath path) {
    RaftGroupTable groups = path.groups();
    List<QuorumMember> live = groups.members();
    var obstacles = new ArrayList<FactReason>();
    for (QuorumMember member : live) {
      if (path.leads(member.name())) {
        Optional<FactReason> found = new Writability(path, groups, member).obstacle();
        if (found.isEmpty()) {
          return found;
        } else if (found.get().blocksDespiteQuorum()) {
          obstacles.add(found.get());
        }
      }
    }
    if (obstacles.isEmpty()) {
      live.forEach(
          member -> new Writability(path, groups, member).obstacle().ifPresent(obstacles::add));
    }
    // The member that gets furthest shows what is left to repair.
    return obstacles.stream()
        .max(Comparator.comparing(FactReason::kind))
        .or(() -> Optional.of(Kind.MEMBERS_DOWN.of(path.managers())));
  }

  /** Returns what stops a write with this member as the leader. */
  private Optional<FactReason> obstacle() {
    List<String> running = groups.running(member);
    if (running.size() < need) {
      var missing = new ArrayList<>(path.managers());
      missing.removeAll(running);
      return Optional.of(Kind.MEMBERS_DOWN.of(missing));
    }
    var voters = new ArrayList<>(groups.reach(member, centre));
    if (voters.size() < need) {
      return Optional.of(Kind.MEMBERS_CUT_OFF.of());
    }

    // The leader replicates while it syncs, so its followers can commit without its disk.
    List<String> reached = List.copyOf(voters);
    List<String> stalled = remove(voters, node -> disk(node).faults().stalled());
    if (voters.size() < need) {
      return Optional.of(Kind.DISK_STALLED.of(stalled));
    }
    List<String> failing = remove(voters, node -> disk(node).faults().failsNextCall());
    if (voters.size() < need || failing.contains(centre)) {
      return Optional.of(Kind.DISK_FAILING.of(failing));
    }

    voters.sort(Comparator.comparingLong(this::acknowledgementNanos));
    String decisive = voters.get(need - 1);
    long electionNanos = raft.config().electionTicks() * raft.config().tickNanos();
    if (!path.leads(centre)) {
      // A vote takes as long as an acknowledgement, and must arrive within the election timeout.
      boolean hindered = need > 1 && acknowledgementNanos(decisive) >= electionNanos / 2;
      return Optional.of(hindered ? slowness(decisive, voters) : Kind.NO_LEADER.of());
    }
    // With etcd's rules a leader sends no heartbeat while it syncs, and so is replaced meanwhile.
    boolean blocks = need > 1 && raft.config().electionRules() == ElectionRules.ETCD;
    if (blocks && stalled.contains(centre)) {
      return Optional.of(Kind.DISK_STALLED.of(centre));
    }
    if (blocks
        && disk(decisive).meanSyncNanos() >= electionNanos
        && isLeaderTooSlow(decisive, electionNanos)) {
      return Optional.of(slowness(decisive, voters));
    }
    return path.rejection().or(() -> obstacleOfClients(reached, decisive));
  }

  /** Decides that for a quorum whose syncs take longer than an election timeout. */
  private boolean isLeaderTooSlow(String decisive, long electionNanos) {
    long syncNanos = disk(centre).meanSyncNanos();
    if (!path.leaderSendsFirst()) {
      return syncNanos >= electionNanos;
    }
    // Its followers count no ticks while they sync too, so it stays. But such disks are never idle:
    // on the leader and on the follower, a write waits for the sync in progress and for its own.
    return 2 * (syncNanos + disk(decisive).meanSyncNanos()) >= path.timeoutNanos();
  }

  /**
   * Looks for a server that responds in time.
   *
   * @param decisive the voter whose acknowledgement completes the quorum
   */
  private Optional<FactReason> obstacleOfClients(List<String> voters, String decisive) {
    FactReason obstacle = Kind.NO_API_SERVER.of();
    for (String server : voters) {
      if (!path.serves(server, centre)) {
        continue;
      }
      // A server responds when its own member has applied the entry, and so has synced it.
      if (disk(server).faults().stalled()) {
        obstacle = Kind.DISK_STALLED.of(server);
      } else if (disk(server).faults().failsNextCall()) {
        obstacle = Kind.DISK_FAILING.of(server);
      } else {
        String slower =
            acknowledgementNanos(server) > acknowledgementNanos(decisive) ? server : decisive;
        long nanos =
            roundTripNanos(server)
                + Math.max(acknowledgementNanos(decisive), disk(server).meanSyncNanos());
        boolean near = nanos >= path.timeoutNanos() / QUEUED_WRITES;
        if (nanos < path.timeoutNanos() && !(near && path.timedOut(server, centre))) {
          return Optional.empty();
        }
        obstacle = slowness(slower, voters);
      }
    }
    return Optional.of(obstacle);
  }

  /** Names what takes most of a voter's time. */
  private FactReason slowness(String voter, List<String> voters) {
    long syncNanos = disk(voter).meanSyncNanos();
    if (roundTripNanos(voter) > syncNanos) {
      return Kind.LINKS_SLOW.of();
    }
    return Kind.DISK_SLOW.of(
        voters.stream().filter(node -> disk(node).meanSyncNanos() >= syncNanos).sorted().toList());
  }

  private long acknowledgementNanos(String voter) {
    return roundTripNanos(voter) + disk(voter).meanSyncNanos();
  }

  private long roundTripNanos(String node) {
    SimNetwork network = path.infrastructure().network();
    return node.equals(centre)
        ? 0
        : network.meanDelayNanos(centre, node) + network.meanDelayNanos(node, centre);
  }

  private SimDisk disk(String node) {
    return path.infrastructure().machine(node).disk();
  }

  /** Removes the matching nodes from a list, and returns them. */
  private static List<String> remove(List<String> nodes, Predicate<String> matches) {
    var removed = new ArrayList<String>();
    for (String node : nodes) {
      if (matches.test(node)) {
        removed.add(node);
      }
    }
    nodes.removeAll(removed);
    return removed;
  }
}
