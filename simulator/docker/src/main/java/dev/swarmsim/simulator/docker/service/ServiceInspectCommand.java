package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.output.InspectingCommand;
import dev.swarmsim.simulator.engine.Lookup;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints services as API JSON. */
@Command(
    name = "docker service inspect",
    customSynopsis = "docker service inspect [OPTIONS] SERVICE [SERVICE...]",
    description = "Display detailed information on one or more services")
final class ServiceInspectCommand extends InspectingCommand {
  private static final List<Network> NONE = List.of();

  @Option(names = "--pretty", description = "Prints a readable summary.")
  private boolean pretty;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    var daemon = context.daemon();
    return orEmpty(context, pretty, daemon.services().candidates(arguments()))
        .thenCompose(services -> {
          boolean named =
              pretty
                  && services.stream()
                      .anyMatch(service -> service.getSpec().getTask().getNetworksCount() > 0);
          return (named ? daemon.networks().listInSwarm() : CompletableFuture.completedFuture(NONE))
              .thenAccept(networks -> print(context, services, networks));
        });
  }

  private void print(CommandContext context, List<Service> services, List<Network> networks) {
    if (pretty) {
      printPretty(context, services, networks);
      return;
    }
    printNamed(
        context,
        reference -> Lookup.SERVICES.search(services, reference).map(ServiceInspectCommand::json),
        ServiceInspectCommand::missing);
  }

  /**
   * The docker command prints its own structures: a privilege that the Engine leaves out is false.
   */
  private static Map<String, Object> json(Service service) {
    Map<String, Object> json = ServiceJson.withDefaults(service);
    for (String spec : List.of("Spec", "PreviousSpec")) {
      Object privileges = json.get(spec);
      for (String step : List.of("TaskTemplate", "ContainerSpec", "Privileges")) {
        privileges = privileges instanceof Map<?, ?> object ? object.get(step) : null;
      }
      if (privileges instanceof Map<?, ?> object) {
        @SuppressWarnings("unchecked")
        var fields = (Map<String, Object>) object;
        fields.putIfAbsent("NoNewPrivileges", false);
      }
    }
    return json;
  }

  private void printPretty(CommandContext context, List<Service> services, List<Network> networks) {
    Map<String, String> names = new TreeMap<>();
    networks.forEach(
        network -> names.put(network.getId(), network.getSpec().getAnnotations().getName()));
    for (String reference : arguments()) {
      Service service =
          Lookup.SERVICES
              .search(services, reference)
              .orElseThrow(() -> DockerException.refusal(missing(reference)));
      context.printText(ServicePretty.of(service, names, context.clock().nowNanos()));
    }
  }

  private static String missing(String reference) {
    return "Error: no such service: " + reference;
  }
}
