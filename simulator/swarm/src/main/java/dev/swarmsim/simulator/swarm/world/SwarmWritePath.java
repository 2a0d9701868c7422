package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import dev.swarmsim.simulator.run.reason.WritePath;
import dev.swarmsim.simulator.swarm.world.daemon.Daemon;
import dev.swarmsim.simulator.swarm.world.manager.ControlGateway;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import java.util.ArrayList;
import java.util.List;

/** The way of a write in a swarm. Every manager forwards it to the leader. */
record SwarmWritePath(SimWorld world) implements WritePath {
  @Override
  public Infrastructure infrastructure() {
    return world.injectors().infrastructure();
  }

  @Override
  public List<String> managers() {
    return world.daemons().everManagers().stream().filter(world::isManager).toList();
  }

  @Override
  public List<String> liveMembers() {
    var live = new ArrayList<>(world.liveManagers());
    live.removeIf(node -> world.daemon(node).flatMap(Daemon::manager).isEmpty());
    return live;
  }

  @Override
  public RaftNode member(String node) {
    return manager(node).raft();
  }

  @Override
  public long group(String node) {
    return QuorumMember.number(manager(node).group());
  }

  @Override
  public boolean connected(String one, String other) {
    return world.connected(one, other);
  }

  @Override
  public long timeoutNanos() {
    return ControlGateway.TIMEOUT_NANOS;
  }

  @Override
  public boolean leads(String node) {
    Manager manager = manager(node);
    return manager.raft().role() == Effect.Role.LEADER && manager.leadership().isPresent();
  }

  @Override
  public boolean serves(String node, String leader) {
    return node.equals(leader);
  }

  @Override
  public boolean timedOut(String node, String leader) {
    return manager(leader).leadership().orElseThrow().hasOverdueRequest();
  }

  private Manager manager(String node) {
    return world.daemon(node).flatMap(Daemon::manager).orElseThrow();
  }
}
