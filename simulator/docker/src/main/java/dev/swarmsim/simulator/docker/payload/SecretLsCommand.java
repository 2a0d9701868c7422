package dev.swarmsim.simulator.docker.payload;

import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import dev.swarmsim.simulator.engine.dockerd.PayloadFilter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Lists secrets by name. */
@Command(
    name = "docker secret ls",
    customSynopsis = "docker secret ls [OPTIONS]",
    description = "List secrets")
final class SecretLsCommand extends PayloadLsCommand {
  SecretLsCommand() {
    super("secret.secretContext", true);
  }

  @Override
  CompletableFuture<List<Payload>> list(Dockerd daemon, PayloadFilter filter) {
    return daemon
        .secrets()
        .list(filter)
        .thenApply(secrets ->
            secrets.stream()
                .map(secret ->
                    new Payload(
                        secret.getId(),
                        secret.getSpec().getAnnotations(),
                        secret.getMeta(),
                        secret.getSpec().getDriver().getName()))
                .toList());
  }
}
