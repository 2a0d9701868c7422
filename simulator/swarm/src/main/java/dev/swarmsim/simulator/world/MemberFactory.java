package dev.swarmsim.simulator.world;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftNode;
import java.util.random.RandomGenerator;

/** Creates the Raft members of a world. Tests use it to plant bugs. */
@FunctionalInterface
public interface MemberFactory {
  /** Creates a member from the arguments of {@link RaftNode}'s constructor. */
  RaftNode make(
      MemberId id, RaftConfig config, DurableState durable, RandomGenerator random, long nowNanos);
}
