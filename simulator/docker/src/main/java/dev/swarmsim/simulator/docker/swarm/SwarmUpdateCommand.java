package dev.swarmsim.simulator.docker.swarm;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Changes the settings of the swarm. Without flags it prints its help, as docker does. */
@Command(
    name = "docker swarm update",
    customSynopsis = "docker swarm update [OPTIONS]",
    description = "Update the swarm")
final class SwarmUpdateCommand extends Subcommand {
  private static final String HELP =
      """
      Usage:  docker swarm update [OPTIONS]

      Update the swarm

      Options:
            --autolock                        Change manager autolocking
                                              setting (true|false)
            --cert-expiry duration            Validity period for node
                                              certificates (ns|us|ms|s|m|h)
                                              (default 2160h0m0s)
            --dispatcher-heartbeat duration   Dispatcher heartbeat period
                                              (ns|us|ms|s|m|h) (default 5s)
            --external-ca external-ca         Specifications of one or more
                                              certificate signing endpoints
            --max-snapshots uint              Number of additional Raft
                                              snapshots to retain
            --snapshot-interval uint          Number of log entries between
                                              Raft snapshots (default 10000)
            --task-history-limit int          Task history retention limit
                                              (default 5)
      """;

  @Mixin private ClusterOptions options;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    if (!options.given()) {
      context.printText(HELP);
      return Futures.done();
    }
    return context.daemon().swarm().inspect().thenCompose(cluster -> update(context, cluster));
  }

  private CompletableFuture<Void> update(CommandContext context, Cluster cluster) {
    ClusterSpec requested = options.edited(cluster.getSpec());
    boolean locks = requested.getAutoLockManagers() && !cluster.getSpec().getAutoLockManagers();
    return context
        .daemon()
        .swarm()
        .update(
            ControlRequest.UpdateCluster.newBuilder()
                .setVersion(cluster.getMeta().getVersion())
                .setSpec(requested)
                .build())
        .thenCompose(_ -> {
          context.print("Swarm updated.");
          return locks
              ? context.daemon().swarm().unlockKey()
              : CompletableFuture.completedFuture("");
        })
        .thenAccept(key -> {
          if (locks) {
            UnlockAdvice.print(context, key);
          }
        });
  }
}
