/**
 * Docker Swarm on simulated machines: the daemon and containers on each.
 *
 * <p>Start with {@link SimWorld}, which is configured by a {@link WorldPlan}. {@link SwarmSoftware}
 * and {@link SwarmNode} connect it to the machines of {@code simulator.machine}. The ownership
 * tree, with the package of each class:
 *
 * <pre>
 * SimWorld
 *   Machine             node        Docker's state on one computer; survives a restart
 *     ContainerRuntime  (host)      containers, images and volumes
 *     LocalNetworks     (host)      bridges and overlays
 *   Daemon              daemon      one dockerd process, at most one on each machine
 *     NodeEngine        daemon      serves Engine calls, with the classes of package engine
 *     SwarmMembership   membership  init, join, role change, unlock, leave
 *     AgentHost         daemon      runs the tasks assigned to this node
 *     ControlGateway    manager     forwards control requests to the leader
 *     Manager           manager     on managers only
 *       RaftHost        (machine)   the Raft member with its disk, clock and timer
 *       Replica         manager     its copy of the store
 *       Leadership      manager     on the leader only, one per term: control loops, dispatcher
 * </pre>
 *
 * <p>All are sub-packages, except those in parentheses. None of them depends on this package: they
 * see the world as an {@link dev.swarmsim.simulator.swarm.world.node.Environment Environment}.
 *
 * <p>A request about a swarm object, such as {@code docker service create}, passes four correlation
 * tables. The reply returns through them in reverse order:
 *
 * <ol>
 *   <li>{@link dev.swarmsim.simulator.container.local.OperationQueue OperationQueue}: requests to
 *       this daemon. They wait while it is paused and fail when it stops
 *   <li>{@link dev.swarmsim.simulator.swarm.world.node.PendingCalls PendingCalls} in {@code
 *       ControlGateway}: requests to the local or remote leader, until Docker's timeout of 20 s
 *   <li>{@code controlReplies} in {@link dev.swarmsim.simulator.swarm.world.manager.Leadership
 *       Leadership}: requests that the leader is processing
 *   <li>{@code submitted}, then {@code appended} in {@code Leadership}: proposals to Raft, first by
 *       request id and then by log index, until the entry is applied or leadership is lost
 * </ol>
 *
 * <p>Where to look for:
 *
 * <ul>
 *   <li>an Engine API call: {@code daemon.NodeEngine}, then package {@code engine} for containers,
 *       execs, images, networks and volumes, or {@link
 *       dev.swarmsim.simulator.swarm.world.manager.ControlGateway ControlGateway} for services,
 *       nodes and other swarm objects
 *   <li>{@code docker swarm init} and {@code join}: {@link
 *       dev.swarmsim.simulator.swarm.world.membership.SwarmMembership SwarmMembership}, which uses
 *       {@code SwarmBootstrap} and {@code JoinClient}; how a manager becomes a Raft member: {@code
 *       RaftJoin}; what survives a restart: {@link
 *       dev.swarmsim.simulator.swarm.world.node.SavedNode SavedNode}
 *   <li>published ports and DNS: {@link Mesh}; each node learns about tasks on other nodes through
 *       {@link dev.swarmsim.simulator.swarm.world.node.Gossip Gossip}
 *   <li>the first swarm of a scenario: {@link InitialSwarm}, or {@link ImportedSwarm}
 *   <li>faults: {@code simulator.machine.fault}, and {@link ContainerInjector}
 *   <li>observing a run: {@link WorldEvents} passes every event to the trace hash, the checks, the
 *       observers and the {@link RunLogWriter}, which writes the readable log
 *   <li>querying a run: {@link WorldFacts} for the conditions of a scenario, {@link WorldTargets}
 *       for its targets, {@link Inspector} for the full state of a node
 * </ul>
 *
 * <p>Not in this package: Raft ({@code dev.swarmsim.raft}), scheduling and orchestration ({@code
 * dev.swarmsim.scheduler}), machines, links and disks ({@code simulator.machine}), the behaviour of
 * a single container ({@code simulator.container}), and the plug-in ({@code simulator.swarm}).
 * Nothing here starts a thread or reads the real clock.
 */
package dev.swarmsim.simulator.swarm.world;
