package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.base.archive.ArchiveBudget;
import dev.swarmsim.simulator.docker.command.ArgumentCount;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.LocalArchives;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Creates an image of one layer from an archive of files. */
@Command(
    name = "docker import",
    customSynopsis = "docker import [OPTIONS] FILE [REPOSITORY[:TAG]]",
    description = "Import the contents from a tarball to create a filesystem image")
final class ImageImportCommand extends Subcommand {
  @Option(
      names = {"-c", "--change"},
      paramLabel = "INSTRUCTION",
      description = "Dockerfile instruction to apply.")
  private List<String> changes = new ArrayList<>();

  @Option(
      names = {"-m", "--message"},
      paramLabel = "TEXT",
      description = "Comment in the history.")
  private String message = "";

  @Override
  public ArgumentCount argumentCount() {
    return ArgumentCount.atLeast(1);
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    context.print(
        context
            .daemon()
            .imageArchives()
            .importFiles(
                LocalArchives.unpack(context, arguments().getFirst(), ArchiveBudget.FILES),
                arguments().size() > 1 ? arguments().get(1) : "",
                changes,
                message));
    return Futures.done();
  }
}
