package dev.swarmsim.simulator.docker.payload;

import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import dev.swarmsim.simulator.engine.dockerd.PayloadFilter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Lists configs by name. */
@Command(
    name = "docker config ls",
    customSynopsis = "docker config ls [OPTIONS]",
    description = "List configs")
final class ConfigLsCommand extends PayloadLsCommand {
  ConfigLsCommand() {
    super("config.configContext", false);
  }

  @Override
  CompletableFuture<List<Payload>> list(Dockerd daemon, PayloadFilter filter) {
    return daemon
        .configs()
        .list(filter)
        .thenApply(configs ->
            configs.stream()
                .map(config ->
                    new Payload(
                        config.getId(), config.getSpec().getAnnotations(), config.getMeta(), ""))
                .toList());
  }
}
