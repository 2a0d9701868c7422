package dev.swarmsim.simulator.docker.swarm;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints and optionally rotates the unlock key. */
@Command(
    name = "docker swarm unlock-key",
    customSynopsis = "docker swarm unlock-key [OPTIONS]",
    description = "Manage the unlock key")
final class SwarmUnlockKeyCommand extends Subcommand {
  @Option(
      names = {"-q", "--quiet"},
      description = "Prints the key only.")
  private boolean quiet;

  @Option(names = "--rotate", description = "Rotates the key.")
  private boolean rotate;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return (rotate ? rotate(context) : Futures.done())
        .thenCompose(_ -> fetch(context))
        .thenAccept(key -> print(context, key));
  }

  private CompletableFuture<Void> rotate(CommandContext context) {
    var daemon = context.daemon();
    return daemon
        .swarm()
        .inspect()
        .thenCompose(cluster -> daemon.swarm().update(rotation(cluster)))
        .thenAccept(_ -> {
          if (!quiet) {
            context.print("Successfully rotated manager unlock key.");
          }
        });
  }

  private static ControlRequest.UpdateCluster rotation(Cluster cluster) {
    if (!cluster.getSpec().getAutoLockManagers()) {
      throw DockerException.refusal("cannot rotate because autolock is not turned on");
    }
    return ControlRequest.UpdateCluster.newBuilder()
        .setVersion(cluster.getMeta().getVersion())
        .setSpec(cluster.getSpec())
        .setRotateUnlockKey(true)
        .build();
  }

  private static CompletableFuture<String> fetch(CommandContext context) {
    return context
        .daemon()
        .swarm()
        .unlockKey()
        .exceptionally(failure -> {
          if (Futures.cause(failure) instanceof EngineException) {
            throw DockerException.refusal(
                "could not fetch unlock key: " + Futures.refusal(failure));
          }
          throw new CompletionException(Futures.cause(failure));
        });
  }

  private void print(CommandContext context, String key) {
    if (key.isEmpty()) {
      throw DockerException.refusal("no unlock key is set");
    }
    if (quiet) {
      context.print(key);
    } else {
      UnlockAdvice.print(context, key);
    }
  }
}
