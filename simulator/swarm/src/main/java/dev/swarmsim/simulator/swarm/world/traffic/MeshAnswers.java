package dev.swarmsim.simulator.swarm.world.traffic;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.swarm.world.node.Gossip;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.Machines;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Counts the nodes that would serve every request to one TCP port, while the network is intact. All
 * running nodes then know the same tasks, so a machine is read again only after it has changed.
 */
public final class MeshAnswers {
  private static final PortConfig.Protocol TCP = PortConfig.Protocol.TCP;

  private record Backends(int all, int failing) {
    static Backends of(List<Route> routes) {
      return new Backends(
          routes.size(), (int) routes.stream().filter(one -> !(one instanceof Route.Open)).count());
    }

    Backends plus(Backends other, int times) {
      return new Backends(all + times * other.all, failing + times * other.failing);
    }
  }

  /**
   * What one machine contributes.
   *
   * @param local whether it serves the port, if it decides that without the mesh
   * @param own its tasks as it knows them itself
   * @param announced its tasks as the others know them
   * @param misdirected whether the packets for it reach another machine
   */
  private record Part(
      Machine machine,
      Optional<Boolean> local,
      Backends own,
      Backends announced,
      boolean misdirected) {}

  private final Gossip gossip;
  private final IngressRouter router;
  private final int port;
  private final List<Supplier<Part>> parts = new ArrayList<>();

  public MeshAnswers(Machines machines, Gossip gossip, IngressRouter router, int port) {
    this.gossip = gossip;
    this.router = router;
    this.port = port;
    Set<WorldPart> read = EnumSet.of(WorldPart.MACHINES, WorldPart.CONTAINERS);
    for (Machine machine : machines.all()) {
      parts.add(machine.containers().platform().changes().keep(read, () -> read(machine)));
    }
  }

  private Part read(Machine machine) {
    return new Part(
        machine,
        IngressRouter.isLoopbackOnly(machine, TCP, port)
            ? Optional.of(false)
            : router.local(machine, TCP, port).map(Route.Open.class::isInstance),
        Backends.of(router.routesTo(machine, Gossip.serving(machine), port)),
        Backends.of(router.routesTo(machine, gossip.announced(machine), port)),
        gossip.underlay().misdirected(machine).isPresent());
  }

  /** Returns the count; empty if the tunnels differ between nodes, so that each must be asked. */
  public OptionalInt count() {
    var announced = new Backends(0, 0);
    for (Supplier<Part> kept : parts) {
      Part part = kept.get();
      if (part.misdirected) {
        return OptionalInt.empty();
      }
      announced = announced.plus(part.announced, 1);
    }
    int answering = 0;
    for (Supplier<Part> kept : parts) {
      answering += answers(kept.get(), announced) ? 1 : 0;
    }
    return OptionalInt.of(answering);
  }

  private boolean answers(Part part, Backends announced) {
    if (part.local.isPresent()) {
      return part.local.get();
    } else if (!part.machine.up()) {
      // While its daemon is down, a machine keeps its old routes.
      return router.serves(part.machine, TCP, port);
    }
    Backends known = announced.plus(part.announced, -1).plus(part.own, 1);
    return known.all > 0 && known.failing == 0;
  }
}
