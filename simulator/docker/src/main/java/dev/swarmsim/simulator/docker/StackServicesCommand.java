package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.dockerd.ServiceBackend;
import dev.swarmsim.simulator.dockerd.ServiceFilter;
import dev.swarmsim.simulator.stack.Namespace;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the services of a stack. */
@Command(
    name = "docker stack services",
    customSynopsis = "docker stack services [OPTIONS] STACK",
    description = "List the services in the stack")
final class StackServicesCommand extends DockerCommand {
  @Mixin private ListOptions options;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.exactly(1);
  }

  @Override
  void check() {
    filter();
    ServiceTable.checkFormat(options.format());
  }

  private ServiceFilter filter() {
    return new ServiceFilter(
        options.filters().with("label", Namespace.LABEL + "=" + arguments().getFirst()));
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    return session
        .daemon()
        .services()
        .list(filter())
        .thenAccept(services -> print(session, services));
  }

  private void print(Session session, List<ServiceBackend.Listed> services) {
    String stack = arguments().getFirst();
    if (services.isEmpty()) {
      // Docker's exit code is 0 all the same.
      session.complain("Nothing found in stack: " + stack);
      return;
    }
    ServiceTable.print(session, services, options);
  }
}
