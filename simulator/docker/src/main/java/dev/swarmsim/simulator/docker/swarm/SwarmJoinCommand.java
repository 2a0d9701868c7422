package dev.swarmsim.simulator.docker.swarm;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.engine.SwarmJoin;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Joins a swarm; the token determines the role. */
@Command(
    name = "docker swarm join",
    customSynopsis = "docker swarm join [OPTIONS] HOST:PORT",
    description = "Join a swarm as a node and/or manager")
final class SwarmJoinCommand extends Subcommand {
  @Option(names = "--token", paramLabel = "TOKEN", description = "Join token.")
  private String token = "";

  @Option(names = "--availability", paramLabel = "WORD", description = "active, pause or drain.")
  private String availability = "active";

  @Mixin private AddressOptions addresses;

  @Override
  public void check() {
    Availabilities.ofNewNode(availability);
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return context
        .engine()
        .swarmJoin(
            new SwarmJoin(
                arguments().getFirst(),
                token,
                Availabilities.ofNewNode(availability),
                addresses.listen().port()),
            addresses.advertised(),
            addresses.dataPath())
        .thenAccept(role ->
            context.print("This node joined a swarm as a " + DisplayText.lower(role) + "."));
  }
}
