package dev.swarmsim.simulator.docker.network;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.NetworkInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Removes networks. Removing the ingress network needs confirmation, by flag or with {@code y} on
 * standard input. The real docker asks even with that flag.
 */
@Command(
    name = "docker network rm",
    customSynopsis = "docker network rm NETWORK [NETWORK...]",
    description = "Remove one or more networks")
final class NetworkRmCommand extends Subcommand {
  private static final int NOT_FOUND = 404;
  private static final String WARNING =
      "WARNING! Before removing the routing-mesh network, make sure all the nodes in your swarm run"
          + " the same docker engine version. Otherwise, removal may not be effective and"
          + " functionality of newly create ingress networks will be impaired.\n"
          + "Are you sure you want to continue? [y/N] ";

  @Option(
      names = {"-f", "--force"},
      description = "No error if the network does not exist; removes ingress without asking.")
  private boolean force;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    List<String> rejected = new ArrayList<>();
    return Futures.forEach(
            arguments(),
            reference ->
                remove(context, reference)
                    .exceptionally(failure -> printError(context, failure, reference, rejected)))
        .thenRun(() -> {
          if (!rejected.isEmpty()) {
            throw DockerException.refusal("exit status 1");
          }
        });
  }

  private CompletableFuture<Void> remove(CommandContext context, String reference) {
    var networks = context.engine().networks();
    return networks
        .find(reference, false)
        .handle((network, _) -> Optional.ofNullable(network))
        .thenCompose(network -> {
          if (!force && network.filter(NetworkRmCommand::isIngress).isPresent()) {
            context.printText(WARNING);
            if (!context.answer().equalsIgnoreCase("y")) {
              return Futures.done();
            }
          }
          return networks.remove(reference).thenRun(() -> context.print(reference));
        });
  }

  private static boolean isIngress(NetworkInfo network) {
    return network.network().getSpec().getIngress();
  }

  private Void printError(
      CommandContext context, Throwable failure, String reference, List<String> rejected) {
    boolean missing =
        Futures.cause(failure) instanceof EngineException refusal && refusal.status() == NOT_FOUND;
    if (!(force && missing)) {
      rejected.add(reference);
      context.printError(Futures.refusal(failure));
    }
    return null;
  }
}
