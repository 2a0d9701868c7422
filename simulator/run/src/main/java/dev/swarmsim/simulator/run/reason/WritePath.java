package dev.swarmsim.simulator.run.reason;

import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import dev.swarmsim.simulator.run.quorum.RaftGroupTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What {@link Writability} needs to know of an orchestrator. Reading it changes nothing, and each
 * of its changes is reported as one of {@link WorldPart#MACHINES}.
 */
public interface WritePath {
  /** Returns the machines, with their disks and links. */
  Infrastructure infrastructure();

  /** Returns the machines that are meant to run a Raft member. */
  List<String> managers();

  /** Returns the machines whose Raft member runs, and is not paused. */
  List<String> liveMembers();

  /** Returns the Raft member of one of the {@link #liveMembers}. */
  RaftNode member(String node);

  /** Returns the number of the Raft group of one of the {@link #liveMembers}. */
  long group(String node);

  /** Returns the groups of the {@link #liveMembers}. Their voters are named by address. */
  default RaftGroupTable groups() {
    var live = new ArrayList<QuorumMember>();
    for (String node : liveMembers()) {
      live.add(QuorumMember.of(node, group(node), member(node), Member::address));
    }
    return new RaftGroupTable(live, this::connected, this::standing);
  }

  /** Returns what the group of a live member is to the clients. */
  default RaftGroupTable.Standing standing(String node) {
    return RaftGroupTable.Standing.REGULAR;
  }

  /** Returns whether messages pass between two different members in both directions. */
  boolean connected(String one, String other);

  /** Returns how long a write may take before its client gets an error. */
  long timeoutNanos();

  /** Returns whether a live member leads, and accepts proposals. */
  boolean leads(String node);

  /**
   * Returns whether a leader sends a batch before it syncs, so that its followers sync meanwhile.
   */
  default boolean leaderSendsFirst() {
    return false;
  }

  /** Returns why the store rejects the writes that Raft commits. */
  default Optional<FactReason> rejection() {
    return Optional.empty();
  }

  /**
   * Returns whether a live member's machine can receive a write, and responds from its own store.
   */
  boolean serves(String node, String leader);

  /** Returns whether the latest write through a machine that {@link #serves} has timed out. */
  boolean timedOut(String node, String leader);
}
