package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.RegistryAddress;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Pushes an image to the registry in its name. */
@Command(
    name = "docker push",
    customSynopsis = "docker push [OPTIONS] NAME[:TAG]",
    description = "Upload an image to a registry")
final class PushCommand extends Subcommand {
  @Option(
      names = {"-a", "--all-tags"},
      description = "Pushes all tags of the repository.")
  private boolean all;

  @Option(
      names = {"-q", "--quiet"},
      description = "Prints the image's name only.")
  private boolean quiet;

  @Override
  public void check() {
    if (all && ImageName.isTagged(arguments().getFirst())) {
      throw DockerException.refusal("tag can't be used with --all-tags/-a");
    }
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    String given = arguments().getFirst();
    boolean complete = all || ImageName.isTagged(given);
    if (!complete && !quiet) {
      context.print("Using default tag: latest");
    }
    ImageName name = ImageName.of(given);
    return context
        .daemon()
        .images()
        .push(
            complete ? given : name.tagged(),
            context.login(given),
            ProgressLines.of(context, quiet))
        .thenRun(() ->
            context.printText(
                quiet
                    ? RegistryAddress.qualified(name) + (all ? "" : ":" + name.tag()) + "\n"
                    : ""))
        .exceptionallyCompose(ProgressLines::failed);
  }
}
