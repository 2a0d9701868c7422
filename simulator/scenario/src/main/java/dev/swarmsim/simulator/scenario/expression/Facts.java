package dev.swarmsim.simulator.scenario.expression;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The state that conditions can read. It is a global view of all machines, which no node has. */
public interface Facts {
  /** Returns virtual nanoseconds since the start. */
  long timeNanos();

  /** Returns the leader with the highest term, even if it has lost its quorum. */
  Optional<String> leader();

  /** Returns how many running managers act as leader, in any term. */
  int leaders();

  /** Returns how many running managers are candidates. */
  int candidates();

  /** Returns the highest term that any manager has reached. */
  long term();

  /** Returns how many managers the swarm's Raft group has, dead ones included. */
  int managers();

  /** Returns how many workers the swarm has, dead ones included. */
  int workers();

  /** Returns how many managers are up. */
  int managersUp();

  /** Returns how many workers are up. */
  int workersUp();

  /** Returns whether a node's machine and daemon are running and not paused. */
  boolean up(String node);

  /** Returns the most running managers that one of them has two-way links to, including itself. */
  int managersReachable();

  /** Returns the quorum size for N voters under the scenario's rule. */
  int quorum(int voters);

  /** Returns whether the present leader would commit a client's write before it times out. */
  boolean writable();

  /**
   * Counts the containers running on machines that are up. It looks at the machines, not the store,
   * because without a quorum no manager can be queried.
   *
   * @param service only those of this service; empty for all
   * @param node only those on this node; empty for all
   */
  int running(Optional<String> service, Optional<String> node);

  /** Counts the running replicas that pass their health check or readiness probe, or have none. */
  default int ready(String service) {
    throw new UnsupportedOperationException("ready replicas");
  }

  /** Counts the {@link #ready} replicas that have the newest committed specification. */
  default int updated(String service) {
    throw new UnsupportedOperationException("updated replicas");
  }

  /**
   * Returns how many tasks a service should have, in the newest committed state; 0 if there is no
   * such service.
   */
  int replicas(String service);

  /** Returns how many tasks of a service wait for a node, in the newest committed state. */
  int pending(String service);

  /**
   * Returns how many tasks of a service wait for addresses or ports, in the newest committed state.
   * Docker says nothing about them.
   */
  int unserved(String service);

  /**
   * Returns how many nodes respond on a TCP port, whichever task is next in the rotation.
   *
   * @param node only this node; empty for all machines
   */
  int answers(int port, Optional<String> node);

  /** Returns a node's state in the newest committed store. */
  NodeState node(String node);

  /** Returns a node's role in the newest committed store. */
  Role role(String node);

  /** Returns the states that {@link #node} can return on this orchestrator. */
  default Set<NodeState> nodeStates() {
    return EnumSet.allOf(NodeState.class);
  }

  /**
   * Returns why a fact has no value now; empty if it has one. The methods above assume that it has.
   */
  default Optional<String> whyUnknown(Fact fact) {
    return fact instanceof Fact.Ready || fact instanceof Fact.Updated
        ? Optional.of("this orchestrator does not report it")
        : Optional.empty();
  }

  /** Returns why a workload has no replicas, although it was not scaled to 0; else empty. */
  default Optional<String> whyNoReplicas(String service) {
    return Optional.empty();
  }

  /**
   * Returns the present value of a fact; empty if it cannot be known. Conditions read only this.
   */
  default Optional<Value> known(Fact fact) {
    return whyUnknown(fact).isPresent() ? Optional.empty() : Optional.of(fact.read(this));
  }

  /** Returns a source of samples, which may do its work only after one of the facts changes. */
  default Supplier<Sample> watch(Condition condition) {
    return () -> condition.sample(this);
  }

  /** Node states, as in {@code docker node ls}. */
  enum NodeState {
    READY,
    DOWN,
    UNKNOWN,
    DISCONNECTED,
    /** Not in a swarm. */
    NONE
  }

  /** The roles of a node. */
  enum Role {
    MANAGER,
    WORKER,
    /** Not in a swarm. */
    NONE
  }
}
