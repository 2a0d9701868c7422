package dev.swarmsim.simulator.docker.node;

import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.output.DisplayText;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Promotes or demotes nodes in order, stopping at the first error.
 *
 * @param role the desired role
 * @param changed success message, with {@code %s} for the node argument
 */
record RoleChange(NodeSpec.Role role, String changed) {
  CompletableFuture<Void> run(CommandContext context, List<String> references) {
    CompletableFuture<Void> chain = Futures.done();
    for (String reference : references) {
      chain = chain.thenCompose(_ -> change(context, reference));
    }
    return chain;
  }

  private CompletableFuture<Void> change(CommandContext context, String reference) {
    var daemon = context.daemon();
    return daemon
        .nodes()
        .find(reference)
        .thenCompose(node -> {
          if (node.getSpec().getDesiredRole() == role) {
            context.print(
                "Node " + node.getId() + " is already a " + DisplayText.lower(role) + ".");
            return Futures.done();
          }
          NodeSpec spec = node.getSpec().toBuilder().setDesiredRole(role).build();
          return daemon
              .nodes()
              .update(node, spec)
              .thenAccept(_ -> context.print(changed.formatted(reference)));
        });
  }
}
