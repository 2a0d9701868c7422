package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.base.archive.ArchiveBudget;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.LocalArchives;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Loads the images in one of the user's files. */
@Command(
    name = "docker load",
    customSynopsis = "docker load [OPTIONS]",
    description = "Load an image from a tar archive")
final class LoadCommand extends Subcommand {
  @Option(
      names = {"-i", "--input"},
      paramLabel = "FILE",
      description = "The archive.")
  private String input = "";

  @Option(
      names = {"-q", "--quiet"},
      description = "No effect: there is no progress bar.")
  boolean quiet;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    if (input.isEmpty() && context.stdin().isEmpty()) {
      throw DockerException.refusal("requested load from stdin, but stdin is empty");
    }
    return Futures.done()
        .thenRun(() ->
            context
                .daemon()
                .imageArchives()
                .load(
                    LocalArchives.unpack(
                        context, input.isEmpty() ? "-" : input, ArchiveBudget.IMAGES),
                    ProgressLines.of(context, false)))
        .exceptionallyCompose(ProgressLines::failed);
  }
}
