/**
 * The node agent: keeps a session with the leader and drives the node's tasks to their desired
 * state (SwarmKit, {@code agent}).
 *
 * <p>Start at {@link dev.swarmsim.scheduler.agent.Agent}; {@link
 * dev.swarmsim.scheduler.agent.AgentInput} and {@link dev.swarmsim.scheduler.agent.AgentEffect}
 * list its inputs and outputs. The agent does not run containers. The host does, and reports back
 * with a {@link dev.swarmsim.scheduler.agent.ContainerEvent}.
 */
package dev.swarmsim.scheduler.agent;
