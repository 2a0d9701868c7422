package dev.swarmsim.simulator.docker.stack;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.ListOptions;
import dev.swarmsim.simulator.docker.service.ServiceTable;
import dev.swarmsim.simulator.docker.stackfile.Namespace;
import dev.swarmsim.simulator.engine.dockerd.ServiceBackend;
import dev.swarmsim.simulator.engine.dockerd.ServiceFilter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the services of a stack. */
@Command(
    name = "docker stack services",
    customSynopsis = "docker stack services [OPTIONS] STACK",
    description = "List the services in the stack")
final class StackServicesCommand extends Subcommand {
  @Mixin private ListOptions options;

  @Override
  public void check() {
    filter();
    ServiceTable.checkFormat(options.format());
  }

  private ServiceFilter filter() {
    return new ServiceFilter(
        options.filters().with("label", Namespace.LABEL + "=" + arguments().getFirst()));
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return context
        .daemon()
        .services()
        .list(filter())
        .thenAccept(services -> print(context, services));
  }

  private void print(CommandContext context, List<ServiceBackend.Listed> services) {
    String stack = arguments().getFirst();
    if (services.isEmpty()) {
      // Docker's exit code is 0 all the same.
      context.printError("Nothing found in stack: " + stack);
      return;
    }
    ServiceTable.print(context, services, options);
  }
}
