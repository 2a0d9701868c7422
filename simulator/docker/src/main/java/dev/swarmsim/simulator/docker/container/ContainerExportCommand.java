package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.LocalArchives;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes the root file system of a container to one of the user's files. */
@Command(
    name = "docker export",
    customSynopsis = "docker export [OPTIONS] CONTAINER",
    description = "Export a container's filesystem as a tar archive")
final class ContainerExportCommand extends Subcommand {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "The archive.")
  private String output = "";

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    LocalArchives.output(
        context, output, () -> context.daemon().archivesOf(arguments().getFirst()).export());
    context
        .streams()
        .lacks(new Gap("the archive has only the files that are simulated", Gap.Effect.OMITS));
    return Futures.done();
  }
}
