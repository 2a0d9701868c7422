package dev.swarmsim.simulator.docker.network;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.output.InspectingCommand;
import dev.swarmsim.simulator.engine.json.NodeNetworkJson;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints networks as this node sees them. */
@Command(
    name = "docker network inspect",
    customSynopsis = "docker network inspect [OPTIONS] NETWORK [NETWORK...]",
    description = "Display detailed information on one or more networks")
final class NetworkInspectCommand extends InspectingCommand {
  @Option(
      names = {"-v", "--verbose"},
      description = "Lists the services on the network.")
  private boolean verbose;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return inspectEach(
        context,
        reference ->
            context
                .daemon()
                .networks()
                .find(reference, "", verbose)
                .thenApply(NodeNetworkJson::of));
  }
}
