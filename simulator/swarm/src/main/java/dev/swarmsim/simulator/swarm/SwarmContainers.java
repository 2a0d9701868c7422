package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.run.cluster.ClusterContainers;
import dev.swarmsim.simulator.run.cluster.PublishedRoutes;
import dev.swarmsim.simulator.run.cluster.RequestOutcome;
import dev.swarmsim.simulator.swarm.world.Answer;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;

/** The Engines of a swarm, its routing mesh and its DNS. */
record SwarmContainers(SimWorld world) implements ClusterContainers, PublishedRoutes {
  @Override
  public Optional<Engine> engine(String node) {
    return world.engine(node);
  }

  @Override
  public boolean runsEngine(String node) {
    return world.runs(node);
  }

  @Override
  public RequestOutcome request(String node, String protocol, int port) {
    Answer answer =
        world
            .mesh()
            .request(node, PortConfig.Protocol.valueOf(protocol.toUpperCase(Locale.ROOT)), port);
    return new RequestOutcome(answer instanceof Answer.Served, answer.toString());
  }

  @Override
  public List<String> resolve(String node, String from, String name) {
    return world.mesh().resolve(node, from, name);
  }

  @Override
  public Optional<String> drawnAs(String unit) {
    return Optional.of(unit);
  }

  @Override
  public PublishedRoutes published() {
    return this;
  }

  @Override
  public SortedSet<Integer> ports(String node) {
    return world.mesh().ports(node);
  }

  @Override
  public SortedSet<Integer> standalonePorts(String node) {
    return world.mesh().standalonePorts(node);
  }

  @Override
  public Route route(String node, int port) {
    return world.mesh().route(node, PortConfig.Protocol.TCP, port);
  }

  @Override
  public boolean carries(String node, Route.Open route, int bytes) {
    return world.mesh().carries(node, route, bytes);
  }

  @Override
  public List<String> running(String node) {
    Machine machine = world.machines().named(node);
    return machine.containers().tasks().all().stream()
        .filter(one -> machine.powered() && one.state() == Container.State.RUNNING)
        .map(one -> one.id() + "@" + one.startedAtNanos())
        .toList();
  }
}
