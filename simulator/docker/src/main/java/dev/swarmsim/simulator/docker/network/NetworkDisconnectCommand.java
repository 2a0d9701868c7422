package dev.swarmsim.simulator.docker.network;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Disconnects a container from a network. */
@Command(
    name = "docker network disconnect",
    customSynopsis = "docker network disconnect [OPTIONS] NETWORK CONTAINER",
    description = "Disconnect a container from a network")
final class NetworkDisconnectCommand extends Subcommand {
  @Option(
      names = {"-f", "--force"},
      description = "Forces the container to disconnect.")
  private boolean force;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return context.engine().lifecycle().disconnect(arguments().get(0), arguments().get(1), force);
  }
}
