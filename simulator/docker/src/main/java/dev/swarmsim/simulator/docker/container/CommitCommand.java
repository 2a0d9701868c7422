package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Creates an image from a container. */
@Command(
    name = "docker commit",
    customSynopsis = "docker commit [OPTIONS] CONTAINER [REPOSITORY[:TAG]]",
    description = "Create a new image from a container's changes")
final class CommitCommand extends Subcommand {
  @Option(
      names = {"-a", "--author"},
      paramLabel = "NAME",
      description = "Author of the image.")
  private String author = "";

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

  @Option(
      names = {"-p", "--pause"},
      description = "No effect: a commit takes no time.")
  boolean pause;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    context.print(
        context
            .daemon()
            .archivesOf(arguments().getFirst())
            .commit(
                arguments().size() > 1 ? arguments().get(1) : "",
                ImageConfig.EMPTY.withAuthor(author),
                changes,
                message));
    Container container = context.engine().lifecycle().find(arguments().getFirst());
    context.engine().content().gapOfFiles(container).ifPresent(context.streams()::lacks);
    return Futures.done();
  }
}
