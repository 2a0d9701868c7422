package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Changes the limits or the restart policy of containers. */
@Command(
    name = "docker update",
    customSynopsis = "docker update [OPTIONS] CONTAINER [CONTAINER...]",
    description = "Update configuration of one or more containers")
final class ContainerUpdateCommand extends EachContainerCommand {
  @Option(
      names = "--restart",
      paramLabel = "POLICY",
      description = "no, on-failure[:N], always or unless-stopped.")
  private String restart = "";

  @Mixin private LimitOptions limits;

  @Override
  public void check() {
    if (given().isEmpty()) {
      throw DockerException.refusal("you must provide one or more flags when using this command");
    }
  }

  @Override
  CompletableFuture<?> act(CommandContext context, String reference) {
    JsonObject body =
        limits.addTo(new JsonObject()).put("RestartPolicy", RestartFlag.json(restart));
    return context.daemon().containers().update(reference, body.build());
  }
}
