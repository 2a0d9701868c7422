package dev.swarmsim.scheduler.agent;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.scheduler.model.Task;
import java.util.List;

/** Side effect that an {@link Agent} requests from its host, which executes effects in order. */
public sealed interface AgentEffect {
  /** Sends a message to a manager. Failure results in {@link AgentInput.ManagerUnreachable}. */
  record Send(String address, SwarmMessage message) implements AgentEffect {}

  /**
   * Pulls the image and creates the task's container. Results in {@link ContainerEvent.Prepared} or
   * {@link ContainerEvent.PrepareFailed}. May be repeated after a restart.
   */
  record Prepare(Task task) implements AgentEffect {}

  /**
   * Starts the task's container. Results in {@link ContainerEvent.Started}, {@link
   * ContainerEvent.Failed} or {@link ContainerEvent.Exited}.
   */
  record Start(Task task) implements AgentEffect {}

  /**
   * Stops the task's container and cancels any {@link Prepare} or {@link Start} in progress.
   * Results in {@link ContainerEvent.Stopped}, even if there is nothing to stop.
   *
   * @param afterNanos delay before the stop begins
   * @param graceNanos how long it may take to stop before it is killed
   */
  record Stop(Task task, long afterNanos, long graceNanos) implements AgentEffect {}

  /** Removes the task's container, if it exists. Produces no event. */
  record Remove(String taskId) implements AgentEffect {}

  /** The agent received a new or changed node object. */
  record NodeUpdated(Node node) implements AgentEffect {}

  /** The node's role changed. */
  record RoleChanged(NodeSpec.Role role) implements AgentEffect {}

  /** The list of managers changed. */
  record ManagersChanged(List<Peer> managers) implements AgentEffect {}
}
