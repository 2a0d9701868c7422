package dev.swarmsim.simulator.docker;

import dev.swarmsim.scheduler.model.Cluster;
import java.util.concurrent.CompletableFuture;

/** Prints the command with which others join the swarm of this manager. */
final class JoinAdvice {
  private JoinAdvice() {}

  /** Prints {@code To add a worker to this swarm, ...}. */
  static CompletableFuture<Void> print(Session session, boolean manager) {
    return session
        .daemon()
        .swarm()
        .inspect()
        .thenAccept(cluster -> print(session, cluster, manager));
  }

  private static void print(Session session, Cluster cluster, boolean manager) {
    session.printText(
        """
        To add a %s to this swarm, run the following command:

            docker swarm join --token %s %s

        """
            .formatted(
                manager ? "manager" : "worker",
                token(cluster, manager),
                session.engine().info().joinAddress()));
  }

  static String token(Cluster cluster, boolean manager) {
    return manager ? cluster.getJoinTokens().getManager() : cluster.getJoinTokens().getWorker();
  }
}
