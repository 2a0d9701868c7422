/**
 * The simulated swarm: machines, the daemon and containers on each, the network between them, and
 * faults.
 *
 * <p>Start with {@link SimWorld}. It owns the virtual clock, the event queue and the machines, and
 * is configured by a {@link WorldPlan}:
 *
 * <pre>
 * World
 *   Machine              one computer; its disk and containers survive a restart of the daemon
 *     ContainerRuntime   containers, images and volumes
 *     LocalNetworks
 *     Daemon             one run of the Docker Engine process
 *       NodeEngine       answers Engine API calls
 *       Enrolment        membership in a swarm: init, join, promote, lock, leave
 *       AgentHost        runs the tasks assigned to this node
 *       Manager          on managers only: Raft member with a copy of the store
 *         RaftHost       disk, clock and timers of the Raft member
 *         Office         on the leader only, one for each term: control loops and dispatcher
 * </pre>
 *
 * <p>A request about a swarm object, such as {@code docker service create}, waits in four tables on
 * its way, each of which knows whom the reply is for:
 *
 * <ol>
 *   <li>{@link Turns}: requests to this daemon. They fail when it ends, and wait while it is paused
 *   <li>{@link Calls} of the {@link ControlGateway}: requests to the leader, on this machine or
 *       another one, until Docker's timeout of 20 s
 *   <li>the control replies of the {@link Office}: requests that the leader's control loops work on
 *   <li>the proposals of the {@link Office}: changes that Raft has been given, first by their
 *       number and then by their place in the log, until the entry is committed or leadership is
 *       lost
 * </ol>
 *
 * <p>Where to look for:
 *
 * <ul>
 *   <li>an Engine API call: {@link NodeEngine}, then {@link NodeContainers}, {@link NodeExecs},
 *       {@link NodeImages}, {@link NodeNetworks} or {@link NodeVolumes}. {@link ControlGateway}
 *       forwards requests about services, nodes and other swarm objects to the leader
 *   <li>{@code docker swarm init} and {@code join}: {@link Founding} and {@link Joining}; how a
 *       manager becomes a Raft member: {@link Seating}; what survives a restart: {@link SavedNode}
 *   <li>published ports and DNS: {@link Mesh}; each node learns about tasks on other nodes through
 *       {@link Gossip}
 *   <li>faults: {@link Faults}, with a class for each kind, such as {@link PowerFaults} and {@link
 *       DiskFaults}; {@link OngoingFaults} tracks which are active
 *   <li>observing a run: {@link WorldEvents} passes every event to the {@link Trace} hash, the
 *       checks, the observers and the {@link RunLogWriter}, which writes the readable log
 *   <li>querying a run: {@link WorldFacts} for the conditions of a scenario, {@link WorldTargets}
 *       for its targets, {@link Inspector} for the full state of a node
 * </ul>
 *
 * <p>Not in this package: Raft ({@code dev.swarmsim.raft}), scheduling and orchestration ({@code
 * dev.swarmsim.scheduler}), network links ({@code simulator.net}), the behaviour of a single
 * container ({@code simulator.container}), and running a scenario ({@code simulator.run}). Nothing
 * here starts a thread or reads the real clock.
 */
package dev.swarmsim.simulator.world;
