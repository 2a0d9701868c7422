package dev.swarmsim.simulator.docker.swarm;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.simulator.docker.command.CommandContext;
import java.util.concurrent.CompletableFuture;

/** Prints the command for joining this manager's swarm. */
final class JoinAdvice {
  private JoinAdvice() {}

  /** Prints {@code To add a worker to this swarm, ...}. */
  static CompletableFuture<Void> print(CommandContext context, boolean manager) {
    return context
        .daemon()
        .swarm()
        .inspect()
        .thenAccept(cluster -> print(context, cluster, manager));
  }

  private static void print(CommandContext context, Cluster cluster, boolean manager) {
    context.printText(
        """
        To add a %s to this swarm, run the following command:

            docker swarm join --token %s %s

        """
            .formatted(
                manager ? "manager" : "worker",
                token(cluster, manager),
                context.engine().info().joinAddress()));
  }

  static String token(Cluster cluster, boolean manager) {
    return manager ? cluster.getJoinTokens().getManager() : cluster.getJoinTokens().getWorker();
  }
}
