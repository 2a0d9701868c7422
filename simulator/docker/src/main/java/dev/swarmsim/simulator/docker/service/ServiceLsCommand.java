package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.ListOptions;
import dev.swarmsim.simulator.engine.dockerd.ServiceFilter;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists services, by name. */
@Command(
    name = "docker service ls",
    customSynopsis = "docker service ls [OPTIONS]",
    description = "List services")
final class ServiceLsCommand extends Subcommand {

  @Mixin private ListOptions options;

  @Override
  public void check() {
    filter();
    ServiceTable.checkFormat(options.format());
  }

  private ServiceFilter filter() {
    return new ServiceFilter(options.filters());
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return context
        .daemon()
        .services()
        .list(filter())
        .thenAccept(services -> ServiceTable.print(context, services, options));
  }
}
