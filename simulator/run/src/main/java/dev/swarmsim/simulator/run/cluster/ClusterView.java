package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import dev.swarmsim.simulator.run.CutLinks;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.inspect.NodePage;
import dev.swarmsim.simulator.run.inspect.NodeReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The present state of a cluster's machines, links and Raft members. Reading it changes nothing.
 */
public interface ClusterView {
  /** Returns the injectors of faults, which also know the links that are cut or slow. */
  Injectors faults();

  /** Returns whether a machine is meant to run a Raft member, even while it is off. */
  boolean holdsMember(String node);

  /** Returns a machine's Raft member, for reading only; empty if none is running. */
  Optional<RaftNode> member(String node);

  /** Returns whether a machine's Raft member has been started, and has not ended. */
  default boolean hasMember(String node) {
    return member(node).isPresent();
  }

  /** Returns the machines whose Raft members take part now. */
  List<String> liveMembers();

  /** Returns the Raft group of a machine that has a {@link #member}, as a word and a number. */
  String group(String node);

  /** Returns the number of votes that the cluster's quorum rule requires; at least 1. */
  int quorum(int voters);

  /** Returns whether the Raft members of two machines can reach each other in both directions. */
  default boolean connected(String one, String other) {
    SimNetwork network = faults().infrastructure().network();
    return !network.blocked(one, other) && !network.blocked(other, one);
  }

  /** Returns the units that run on a machine, each as its workload, a dot and its slot. */
  default List<String> runningUnits(String node) {
    return List.of();
  }

  /** Returns the names of a machine's running containers that belong to no workload. */
  default List<String> standaloneContainers(String node) {
    return List.of();
  }

  /**
   * Returns the TCP ports that a machine's running containers publish without the need for a
   * manager, each with the name of its standalone container or workload.
   */
  default Map<Integer, String> openPorts(String node) {
    return Map.of();
  }

  /** Returns the machine of each running unit, by workload. */
  default Map<String, List<String>> placement() {
    var nodes = new TreeMap<String, List<String>>();
    for (String node : names()) {
      for (String unit : runningUnits(node)) {
        nodes
            .computeIfAbsent(unit.substring(0, unit.lastIndexOf('.')), _ -> new ArrayList<>())
            .add(node);
      }
    }
    return nodes;
  }

  /**
   * Returns where successive requests to a TCP port of a machine would end, without sending one.
   *
   * @param cursor the caller's own position in the round robin
   * @param max the most requests; with more units, they are spread evenly over all
   */
  default List<VisitorPath> preview(String node, int port, int cursor, int max) {
    return List.of();
  }

  /** Returns the state of all machines and links. */
  default WorldChange machines() {
    var states = new TreeMap<String, WorldChange.MachineState>();
    names()
        .forEach(name -> states.put(name, NodeStates.of(faults().infrastructure().machine(name))));
    return new WorldChange(nowNanos(), states, new CutLinks(faults().links().cutLinks()));
  }

  /** Returns a summary of one machine. */
  default NodeView node(String name) {
    return NodeStates.summary(this, name, runningUnits(name));
  }

  /** Returns the summaries as lines of text. */
  default List<String> describeNodes() {
    return names().stream().map(this::node).map(NodeStates::line).toList();
  }

  /**
   * Returns the state of a machine as far as a {@link NodePage} can hold it.
   *
   * @param originNanos the virtual time that is reported as 0
   * @throws IllegalArgumentException if there is no machine of that name
   */
  default NodePage page(String node, long originNanos) {
    return new NodeInspector(this, originNanos).page(node, member(node), List.of());
  }

  /** Returns the full state of a machine, for {@code inspect}; arguments as for {@link #page}. */
  default NodeReport report(String node, long originNanos) {
    return new NodeInspector(this, originNanos).report(node);
  }

  /** Returns the current virtual time in nanoseconds. */
  default long nowNanos() {
    return faults().infrastructure().nowNanos();
  }

  /** Returns the names of all machines, in plan order. */
  default List<String> names() {
    return faults().infrastructure().names();
  }

  /**
   * Returns how far the clock of a node's Raft member is behind its machine's; negative if ahead.
   */
  default long droppedNanos(String node) {
    return 0;
  }

  /** Returns whether a node's member is outside the cluster, although its group may be newer. */
  default boolean isOutsider(String node) {
    return false;
  }

  /** Returns whether clients can use the group of a node's member. */
  default boolean servesClients(String node) {
    return true;
  }

  /** Returns whether a machine runs a member that it once had, or would start it again. */
  default boolean keeps(String node, String group, MemberId id) {
    return holdsMember(node) || hasMember(node);
  }
}
