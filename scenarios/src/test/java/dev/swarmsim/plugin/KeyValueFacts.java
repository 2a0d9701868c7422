package dev.swarmsim.plugin;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.host.RaftStatus;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.machine.check.GroupLinks;
import dev.swarmsim.simulator.machine.raft.ServerNode;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The facts of a {@link KeyValueCluster}. Every machine is a manager, and there are no services.
 */
record KeyValueFacts(GroupLinks links, Map<String, ServerNode> members) implements Facts {
  /** Returns the same as targets. */
  ClusterFacts targets() {
    return new ClusterFacts() {
      @Override
      public List<String> nodes() {
        return List.copyOf(members.keySet());
      }

      @Override
      public List<String> managers() {
        return nodes();
      }

      @Override
      public List<String> workers() {
        return List.of();
      }

      @Override
      public boolean up(String node) {
        return KeyValueFacts.this.up(node);
      }

      @Override
      public Optional<String> leader() {
        return KeyValueFacts.this.leader();
      }

      @Override
      public Optional<String> nodeOf(String task) {
        return Optional.empty();
      }

      @Override
      public Map<String, String> labels(String node) {
        return Map.of();
      }
    };
  }

  private RaftStatus status(String node) {
    return members.get(node).server().orElseThrow().status();
  }

  private Stream<String> withRole(Effect.Role role) {
    return links.liveMembers().stream().filter(node -> status(node).role() == role);
  }

  private int reachableFrom(String node) {
    return (int) links.liveMembers().stream().filter(other -> links.connected(node, other)).count();
  }

  @Override
  public long timeNanos() {
    return links.nowNanos();
  }

  @Override
  public Optional<String> leader() {
    return withRole(Effect.Role.LEADER).max(Comparator.comparingLong(node -> status(node).term()));
  }

  @Override
  public int leaders() {
    return (int) withRole(Effect.Role.LEADER).count();
  }

  @Override
  public int candidates() {
    return (int) withRole(Effect.Role.CANDIDATE).count();
  }

  @Override
  public long term() {
    return links.liveMembers().stream().mapToLong(node -> status(node).term()).max().orElse(0);
  }

  @Override
  public int managers() {
    return members.size();
  }

  @Override
  public int managersUp() {
    return links.liveMembers().size();
  }

  @Override
  public boolean up(String node) {
    return members.get(node).isLive();
  }

  @Override
  public int managersReachable() {
    return links.liveMembers().stream().mapToInt(this::reachableFrom).max().orElse(0);
  }

  @Override
  public int quorum(int voters) {
    return QuorumRule.MAJORITY.quorum(voters);
  }

  @Override
  public boolean writable() {
    return withRole(Effect.Role.LEADER).anyMatch(node -> reachableFrom(node) >= quorum(managers()));
  }

  @Override
  public NodeState node(String node) {
    return up(node) ? NodeState.READY : NodeState.DOWN;
  }

  @Override
  public Role role(String node) {
    return Role.MANAGER;
  }

  @Override
  public int workers() {
    return 0;
  }

  @Override
  public int workersUp() {
    return 0;
  }

  @Override
  public int running(Optional<String> service, Optional<String> node) {
    return 0;
  }

  @Override
  public int replicas(String service) {
    return 0;
  }

  @Override
  public int pending(String service) {
    return 0;
  }

  @Override
  public int unserved(String service) {
    return 0;
  }

  @Override
  public int answers(int port, Optional<String> node) {
    return 0;
  }
}
