package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.flag.Converters;
import dev.swarmsim.simulator.json.JsonObject;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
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

  @Option(
      names = {"-m", "--memory"},
      paramLabel = "BYTES",
      converter = Converters.Bytes.class,
      description = "Memory limit.")
  private Long memoryBytes;

  @Option(
      names = "--cpus",
      paramLabel = "N",
      converter = Converters.Cpus.class,
      description = "CPU limit.")
  private Long nanoCpus;

  @Option(
      names = "--memory-swap",
      paramLabel = "BYTES",
      converter = Converters.SwapBytes.class,
      description = "Limit of memory and swap together; -1 for none.")
  private Long swapBytes;

  @Override
  public void check() {
    if (given().isEmpty()) {
      throw DockerException.refusal("you must provide one or more flags when using this command");
    }
  }

  @Override
  CompletableFuture<?> act(CommandContext context, String reference) {
    var body =
        new JsonObject()
            .put("Memory", memoryBytes)
            .put("MemorySwap", swapBytes)
            .put("NanoCpus", nanoCpus)
            .put("RestartPolicy", RestartFlag.json(restart));
    return context.daemon().containers().update(reference, body.build());
  }
}
