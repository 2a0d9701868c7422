package dev.swarmsim.simulator.scenario.expression;

import java.util.Optional;
import java.util.function.BooleanSupplier;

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

  /** Returns the present value of a fact. It may be kept until something that it reads changes. */
  default Value value(Fact fact) {
    return fact.read(this);
  }

  /** Returns a test for repeated use, which may do its work only after one of its facts changes. */
  default BooleanSupplier watch(Condition condition) {
    return () -> condition.holds(this);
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
