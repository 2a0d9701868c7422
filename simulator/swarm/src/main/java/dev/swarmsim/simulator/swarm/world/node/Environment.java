package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.scheduler.TieBreak;
import dev.swarmsim.scheduler.leader.LoopFactory;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import dev.swarmsim.simulator.machine.net.Wires;
import dev.swarmsim.simulator.scenario.Settings;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The simulation as a daemon sees it: time, network, settings and the other machines. */
public interface Environment extends VirtualClock {
  EventQueue queue();

  RandomStreams streams();

  Settings settings();

  SimNetwork network();

  /** Returns the factory for connections between machines. */
  Wires wires();

  Machines machines();

  /** Returns each node's knowledge of the tasks on other nodes. */
  Gossip gossip();

  /** Returns the order to use where Docker's is random. */
  default TieBreak tieBreak() {
    return TieBreak.BY_ID;
  }

  /** Returns the control loops that a leader runs besides its dispatcher. */
  List<LoopFactory> loops();

  /** Returns the cache of parsed log entries that all managers share. */
  TransactionCache transactions();

  SnapshotCache snapshots();

  RaftGroups groups();

  IssuedCertificates issuedCertificates();

  /** Creates a Raft member that starts from the given state. */
  RaftNode newMember(MemberId id, DurableState state, RandomGenerator random, long nowNanos);

  /** Returns the listener that passes a daemon's events to trace, checks and observers. */
  DaemonListener listener();

  /** Returns the limit on control requests. */
  default ControlQuota quota() {
    return ControlQuota.NONE;
  }

  /** Notifies checks and observers that machines, links, roles or locks changed. */
  void changed();

  /** Reports that a fatal error has stopped the manager and the agent on a machine. */
  void swarmFailed(Machine machine, String reason);

  /** Reports that they are started again. */
  void swarmRestarts(Machine machine);

  /** Ends the run because of a bug in the simulator. */
  void fail(Throwable thrown);

  /** Returns the swarm file from which the world started, if any. */
  default Optional<SwarmFile> imported() {
    return Optional.empty();
  }
}
