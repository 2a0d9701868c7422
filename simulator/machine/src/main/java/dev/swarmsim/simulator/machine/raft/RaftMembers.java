package dev.swarmsim.simulator.machine.raft;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftNode;
import java.util.random.RandomGenerator;

/** Creates the Raft members of a cluster. Tests use it to plant bugs. */
@FunctionalInterface
public interface RaftMembers {
  /** Creates a member from the arguments of {@link RaftNode}'s constructor. */
  RaftNode make(
      MemberId id, RaftConfig config, DurableState durable, RandomGenerator random, long nowNanos);
}
