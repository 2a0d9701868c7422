package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.simulator.swarm.world.daemon.Daemon;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.List;
import java.util.Optional;

/** Names what keeps one manager from replying to another, for {@code explain}. */
public final class Obstacles {
  private final SimWorld world;

  public Obstacles(SimWorld world) {
    this.world = world;
  }

  /** Returns a clause about the receiver of a request; empty if nothing is in the way now. */
  public Optional<String> between(String sender, String receiver) {
    Machine machine = world.machine(receiver);
    if (!machine.powered()) {
      return Optional.of("its machine is off");
    }
    return world
        .daemon(receiver)
        .map(Obstacles::in)
        .orElse(Optional.of("its daemon is down"))
        .or(() -> onTheWay(world.machine(sender), machine));
  }

  private static Optional<String> in(Daemon daemon) {
    if (daemon.process().paused()) {
      return Optional.of("its daemon is paused");
    }
    if (daemon.membership().isDetached()) {
      return Optional.of("a forced cluster has locked it; restart its daemon, and unlock it");
    }
    if (daemon.membership().isLocked()) {
      return Optional.of("it is locked; run docker swarm unlock on it");
    }
    if (daemon.machine().saved().isEmpty()) {
      return Optional.of("it has left the swarm without being demoted");
    }
    return daemon.membership().error().map(error -> "its manager has stopped: " + error);
  }

  private Optional<String> onTheWay(Machine sender, Machine receiver) {
    for (Machine machine : List.of(receiver, sender)) {
      String other = (machine == receiver ? sender : receiver).hostname();
      if (world
          .gossip()
          .underlay()
          .filters()
          .firewall(other, machine.hostname(), machine.port())
          .isPresent()) {
        return Optional.of(
            "a firewall closes port %s of %s".formatted(machine.port(), machine.hostname()));
      }
    }
    if (!world.gossip().connected(sender, receiver)) {
      return Optional.of("the link between them is cut");
    }
    for (Machine machine : List.of(receiver, sender)) {
      if (machine.hasMoved()) {
        return Optional.of(
            "Raft knows %s by its old address %s"
                .formatted(machine.hostname(), machine.ip().registered()));
      }
    }
    return world.daemons().tls().trust(sender.hostname(), receiver.hostname())
        ? Optional.empty()
        : Optional.of("by the clock of one, the certificate of the other is not valid");
  }
}
