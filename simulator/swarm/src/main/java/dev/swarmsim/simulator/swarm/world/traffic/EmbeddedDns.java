package dev.swarmsim.simulator.swarm.world.traffic;

import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.container.host.LocalNetworks;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.swarm.world.node.Gossip;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The resolver at 127.0.0.11: services and containers on the client's user-defined networks, each
 * also as {@code NAME.NETWORK}. Other names go to the machine's resolver, which knows the machines.
 */
record EmbeddedDns(Neighbours neighbours) {
  private static final int SHORT_ID = 12;

  List<String> lookUp(String query) {
    String name = query.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    List<Task> known =
        neighbours.world().gossip().known(neighbours.machine()).stream()
            .map(Gossip.Known::task)
            .toList();
    for (Network network : neighbours.networks()) {
      if (LocalNetworks.isPredefined(Neighbours.name(network))) {
        continue;
      }
      String suffix = suffix(network);
      List<String> found = neighbours.linked(query);
      found = found.isEmpty() ? on(network, known, name) : found;
      if (found.isEmpty() && name.endsWith(suffix)) {
        found = on(network, known, name.substring(0, name.length() - suffix.length()));
      }
      if (!found.isEmpty()) {
        return found;
      }
    }
    return neighbours
        .world()
        .machines()
        .find(name)
        .filter(_ -> neighbours.hasGateway())
        .map(machine -> machine.ip().current())
        .stream()
        .toList();
  }

  /** Returns whether a name has the form of one in the swarm, whether or not it exists. */
  boolean isLocal(String query) {
    String name = query.toLowerCase(Locale.ROOT);
    return !name.matches(".*\\.[a-z]{2,24}\\.?")
        || name.startsWith("tasks.")
        || name.endsWith(".docker.internal")
        || neighbours.networks().stream().anyMatch(network -> name.endsWith(suffix(network)));
  }

  private static String suffix(Network network) {
    return "." + Neighbours.name(network).toLowerCase(Locale.ROOT);
  }

  private List<String> on(Network network, List<Task> known, String name) {
    Task client =
        Task.newBuilder().addNetworks(NetworkAttachment.newBuilder().setNetwork(network)).build();
    List<String> ofService = Dns.resolve(known, client, name);
    return !ofService.isEmpty()
        ? ofService
        : neighbours
            .on(network)
            .filter(attached -> Gossip.isAnnounced(attached.container()))
            .filter(attached ->
                names(attached).anyMatch(own -> !own.isEmpty() && own.equalsIgnoreCase(name)))
            .map(Neighbours.Attached::address)
            .toList();
  }

  /** The aliases of a task belong to its service, and resolve only while the task serves. */
  private static Stream<String> names(Neighbours.Attached attached) {
    Container container = attached.container();
    return Stream.concat(
        Stream.of(
            container.name(),
            container.id().substring(0, SHORT_ID),
            container.task().getSpec().getContainer().getHostname()),
        container.isOwn() ? attached.aliases().stream() : Stream.empty());
  }
}
