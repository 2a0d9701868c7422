package dev.swarmsim.simulator.docker;

import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Disconnects a container from a network. */
@Command(
    name = "docker network disconnect",
    customSynopsis = "docker network disconnect [OPTIONS] NETWORK CONTAINER",
    description = "Disconnect a container from a network")
final class NetworkDisconnectCommand extends DockerCommand {
  @Option(
      names = {"-f", "--force"},
      description = "Forces the container to disconnect.")
  private boolean force;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.exactly(2);
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    return session.engine().life().disconnect(arguments().get(0), arguments().get(1), force);
  }
}
