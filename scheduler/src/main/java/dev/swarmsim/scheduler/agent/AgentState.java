package dev.swarmsim.scheduler.agent;

import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.model.Task;
import java.util.List;

/**
 * Persistent state of an agent.
 *
 * @param role the node's last known role
 * @param managers the managers to connect to
 * @param tasks the node's tasks, each with its latest local status
 */
public record AgentState(NodeSpec.Role role, List<Peer> managers, List<Task> tasks) {
  public AgentState {
    managers = List.copyOf(managers);
    tasks = List.copyOf(tasks);
  }

  /** Returns the state of a node that has just joined. */
  public static AgentState joined(NodeSpec.Role role, List<Peer> managers) {
    return new AgentState(role, managers, List.of());
  }
}
