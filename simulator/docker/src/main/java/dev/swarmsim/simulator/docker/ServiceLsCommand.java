package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.dockerd.ServiceFilter;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists services, by name. */
@Command(
    name = "docker service ls",
    customSynopsis = "docker service ls [OPTIONS]",
    description = "List services")
final class ServiceLsCommand extends DockerCommand {

  @Mixin private ListOptions options;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  void check() {
    filter();
    ServiceTable.checkFormat(options.format());
  }

  private ServiceFilter filter() {
    return new ServiceFilter(options.filters());
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    return session
        .daemon()
        .services()
        .list(filter())
        .thenAccept(services -> ServiceTable.print(session, services, options));
  }
}
