package dev.swarmsim.simulator.run.inspect;

import java.util.List;
import java.util.Optional;

/**
 * Snapshot of one node's state.
 *
 * @param node its host name
 * @param timeNanos virtual time of the snapshot
 * @param machine machine state: {@code up}, {@code paused}, {@code without-engine} or {@code off}
 * @param clockOffsetNanos how far its clock is ahead; negative if it is behind
 * @param swarm its swarm membership; empty outside a swarm
 * @param raft its Raft member; empty unless it runs a manager
 * @param store its copy of the swarm's store; empty unless it runs a manager
 * @param agent its agent; empty unless one is running
 * @param disk its disk
 * @param links its links to other machines, sorted by name
 * @param containers its containers
 */
public record NodePage(
    String node,
    long timeNanos,
    String machine,
    long clockOffsetNanos,
    Optional<Membership> swarm,
    Optional<RaftPage> raft,
    Optional<StorePage> store,
    Optional<AgentPage> agent,
    DiskPage disk,
    List<LinkPage> links,
    List<ContainerPage> containers) {
  public NodePage {
    links = List.copyOf(links);
    containers = List.copyOf(containers);
  }

  /**
   * Swarm membership as the Engine stores it.
   *
   * @param nodeId its node id
   * @param role the role in its certificate, in lower case
   * @param locked whether it is waiting for the unlock key
   * @param managers known manager addresses
   */
  public record Membership(String nodeId, String role, boolean locked, List<String> managers) {
    public Membership {
      managers = List.copyOf(managers);
    }
  }

  /**
   * State of a node's agent.
   *
   * @param inSession whether it has a dispatcher session, from the agent's point of view
   * @param tasks number of assigned tasks
   */
  public record AgentPage(boolean inSession, int tasks) {}

  /**
   * State of the link to another machine.
   *
   * @param peer the other machine
   * @param out outgoing state: {@code open}, {@code slow} or {@code cut}
   * @param in incoming state, with the same values
   * @param sent flushes delivered to the peer
   * @param received flushes received from the peer
   * @param stalled flushes stalled in either direction
   * @param lost flushes lost in either direction
   */
  public record LinkPage(
      String peer, String out, String in, long sent, long received, long stalled, long lost) {}

  /**
   * State of a container.
   *
   * @param name such as {@code web.1.TASKID}
   * @param image its image
   * @param state {@code created}, {@code running} or {@code exited}
   * @param health Docker's health status, in lower case
   * @param startedNanos virtual time of its start; 0 before that
   * @param exitCode its exit code once it has exited
   */
  public record ContainerPage(
      String name, String image, String state, String health, long startedNanos, int exitCode) {}
}
