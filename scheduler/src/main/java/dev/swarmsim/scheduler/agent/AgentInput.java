package dev.swarmsim.scheduler.agent;

import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.SwarmMessage;

/** Input to an {@link Agent}. */
public sealed interface AgentInput {
  /** The timer for {@link Agent#deadlineNanos()} fired. An early wake-up has no effect. */
  record Woken() implements AgentInput {}

  /** A message arrived from a manager. Messages that are not from the dispatcher are ignored. */
  record FromManager(String address, SwarmMessage message) implements AgentInput {}

  /** A connection to the address failed or was lost. */
  record ManagerUnreachable(String address) implements AgentInput {}

  /** A container changed state. */
  record FromContainer(ContainerEvent event) implements AgentInput {}

  /**
   * The node description changed (Docker polls it every 20 s). The agent reports it by opening a
   * new session.
   */
  record Described(NodeDescription description) implements AgentInput {}
}
