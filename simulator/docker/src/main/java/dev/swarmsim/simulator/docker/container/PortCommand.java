package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.output.Ports;
import dev.swarmsim.simulator.engine.Container;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Lists the published ports of a container. */
@Command(
    name = "docker port",
    customSynopsis = "docker port CONTAINER [PRIVATE_PORT[/PROTO]]",
    description = "List port mappings or a specific mapping for the container")
final class PortCommand extends Subcommand {

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    Container container = context.daemon().containers().find(arguments().getFirst());
    String only = arguments().size() > 1 ? arguments().get(1) : "";
    List<String> lines = new ArrayList<>();
    for (PortConfig port :
        container.state().alive() ? container.hostPorts() : List.<PortConfig>of()) {
      String target = port.getTargetPort() + "/" + Ports.protocol(port);
      if (only.isEmpty() || target.equals(only) || target.equals(only + "/tcp")) {
        String prefix = only.isEmpty() ? target + " -> " : "";
        for (String address : Container.addressesOf(port)) {
          String host = address.contains(":") ? "[" + address + "]" : address;
          lines.add(prefix + host + ":" + port.getPublishedPort());
        }
      }
    }
    if (lines.isEmpty() && !only.isEmpty()) {
      throw DockerException.refusal(
          "Error: No public port '%s' published for %s".formatted(only, arguments().getFirst()));
    }
    lines.stream().sorted(NaturalOrder.INSTANCE).forEach(context::print);
    return Futures.done();
  }
}
