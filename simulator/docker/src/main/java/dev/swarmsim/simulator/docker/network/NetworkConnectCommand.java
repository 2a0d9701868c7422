package dev.swarmsim.simulator.docker.network;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.EndpointOptions;
import dev.swarmsim.simulator.docker.flag.SpecEdits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Connects a container to a network. */
@Command(
    name = "docker network connect",
    customSynopsis = "docker network connect [OPTIONS] NETWORK CONTAINER",
    description = "Connect a container to a network")
final class NetworkConnectCommand extends Subcommand {
  @Option(names = "--alias", paramLabel = "NAME", description = "Another name on this network.")
  private List<String> aliases = new ArrayList<>();

  @Option(names = "--driver-opt", paramLabel = "NAME=VALUE", description = "Option of the driver.")
  private List<String> driverOptions = new ArrayList<>();

  @Mixin private EndpointOptions options;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    JsonObject endpoint =
        options
            .json(aliases)
            .putIfAny("Links", options.links())
            .putIfAny("DriverOpts", SpecEdits.labels(driverOptions));
    return context
        .engine()
        .lifecycle()
        .connect(arguments().get(0), arguments().get(1), endpoint.build());
  }
}
