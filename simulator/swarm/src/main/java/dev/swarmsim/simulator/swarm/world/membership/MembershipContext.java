package dev.swarmsim.simulator.swarm.world.membership;

import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.simulator.swarm.world.manager.ControlGateway;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.manager.ManagerContext;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The daemon operations needed to join and leave a swarm. */
public interface MembershipContext extends ManagerContext {
  /** Sets the manager that receives Raft messages and control requests. */
  void setManager(Optional<Manager> manager);

  /**
   * Starts the agent.
   *
   * @param lostContainers exit code of containers that ended while the daemon was down; 0 if there
   *     can be none
   */
  void startAgent(int lostContainers);

  /** Stops the agent, if one runs. */
  void stopAgent();

  /** Returns whether the running agent has had a session with a dispatcher. */
  boolean agentWasInSession();

  /** Moves the swarm's listener to another port; 0 means Docker's default. */
  void listen(int port);

  /** Calls a manager once, and waits for the reply for at most this time after connecting. */
  CompletableFuture<SwarmMessage> call(JoinTarget target, SwarmMessage request, long timeoutNanos);

  /** Returns the gateway for control requests to the leader. */
  ControlGateway gateway();
}
