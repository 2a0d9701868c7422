package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.progress.Convergence;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Reverts a service to its previous spec. */
@Command(
    name = "docker service rollback",
    customSynopsis = "docker service rollback [OPTIONS] SERVICE",
    description = "Revert changes to a service's configuration")
final class ServiceRollbackCommand extends Subcommand {
  @Mixin private WaitOptions wait;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return rollBack(context, arguments().getFirst(), wait);
  }

  /** Rolls a service back; also used by {@code service update --rollback}. */
  static CompletableFuture<Void> rollBack(
      CommandContext context, String reference, WaitOptions wait) {
    var daemon = context.daemon();
    return daemon
        .services()
        .find(reference)
        .thenCompose(daemon.services()::rollback)
        .thenCompose(_ -> {
          context.print(reference);
          return wait.detach()
              ? Futures.done()
              : new Convergence(context, reference, wait.quiet()).await();
        });
  }
}
