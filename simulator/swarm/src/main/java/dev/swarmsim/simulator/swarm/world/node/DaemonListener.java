package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.simulator.check.AgentTalk;
import dev.swarmsim.simulator.check.ContainerAttachment;
import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.MemberOwner;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import java.util.Optional;
import java.util.function.Supplier;

/** Receives the events of all daemons. */
public interface DaemonListener {
  /** Called when a Raft member starts. */
  void memberStarted(MemberStart start);

  /** Called when a manager finds its Raft id in a configuration. */
  default void memberOwned(MemberOwner owner) {}

  /**
   * Called after each step of a Raft member.
   *
   * @param leader supplies the hostname of the member's leader; empty for none
   */
  void memberStepped(MemberStep step, Supplier<String> leader);

  /** Called when a write of a Raft member is durable. */
  void memberSynced(String group, String node, long number);

  /** Called once for each transaction, when the first manager of the group applies it. */
  void committed(String group, StoreCommit commit);

  /**
   * Called when an Engine responds to a control request.
   *
   * @param sameGroup false if the node has changed its Raft group since the request; the response
   *     then guarantees nothing
   */
  void controlled(ControlCall call, boolean sameGroup);

  /** Called for a message between a dispatcher and an agent. */
  void talked(AgentTalk talk);

  /** Called when a manager's view of the leader changes. */
  void leaderChanged(String node, Optional<String> leaderAddress);

  /** Called when a container has started or has been connected to a network. */
  void attached(ContainerAttachment attachment);
}
