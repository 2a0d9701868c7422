package dev.swarmsim.simulator.docker.swarm;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints and optionally rotates a join token. */
@Command(
    name = "docker swarm join-token",
    customSynopsis = "docker swarm join-token [OPTIONS] (worker|manager)",
    description = "Manage join tokens")
final class SwarmJoinTokenCommand extends Subcommand {
  @Option(
      names = {"-q", "--quiet"},
      description = "Prints the token only.")
  private boolean quiet;

  @Option(names = "--rotate", description = "Rotates the token.")
  private boolean rotate;

  @Override
  public void check() {
    manager();
  }

  private boolean manager() {
    return switch (arguments().getFirst()) {
      case "worker" -> false;
      case "manager" -> true;
      default -> throw DockerException.refusal("unknown role " + arguments().getFirst());
    };
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return (rotate ? rotate(context) : Futures.done()).thenCompose(_ -> print(context));
  }

  private CompletableFuture<Void> rotate(CommandContext context) {
    var daemon = context.daemon();
    return daemon
        .swarm()
        .inspect()
        .thenCompose(cluster -> daemon.swarm().update(rotation(cluster)))
        .thenAccept(_ -> {
          if (!quiet) {
            context.print(
                "Successfully rotated %s join token.\n".formatted(arguments().getFirst()));
          }
        });
  }

  private ControlRequest.UpdateCluster rotation(Cluster cluster) {
    return ControlRequest.UpdateCluster.newBuilder()
        .setVersion(cluster.getMeta().getVersion())
        .setSpec(cluster.getSpec())
        .setRotateWorkerToken(!manager())
        .setRotateManagerToken(manager())
        .build();
  }

  private CompletableFuture<Void> print(CommandContext context) {
    if (!quiet) {
      return JoinAdvice.print(context, manager());
    }
    return context
        .daemon()
        .swarm()
        .inspect()
        .thenAccept(cluster -> context.print(JoinAdvice.token(cluster, manager())));
  }
}
