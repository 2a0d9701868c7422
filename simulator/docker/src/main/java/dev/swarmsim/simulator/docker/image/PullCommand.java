package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.dockerd.ImagePull;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Pulls an image from the registry in its name. */
@Command(
    name = "docker pull",
    customSynopsis = "docker pull [OPTIONS] NAME[:TAG|@DIGEST]",
    description = "Download an image from a registry")
final class PullCommand extends Subcommand {
  @Option(
      names = {"-q", "--quiet"},
      description = "Prints the image's name only.")
  private boolean quiet;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    String reference = arguments().getFirst();
    boolean tagged = reference.lastIndexOf(':') > reference.lastIndexOf('/');
    String name = tagged || reference.contains("@") ? reference : reference + ":latest";
    ImageName parsed = ImageName.of(name);
    String whole =
        RegistryAddress.qualified(parsed)
            + parsed.pinnedOrTagged().substring(parsed.repository().length());
    if (!quiet && !tagged) {
      context.print("Using default tag: latest");
    }
    ImagePull pull = context.daemon().images().pull(name, context.login(name));
    return pull.accepted()
        .thenCompose(_ ->
            pull.report(ProgressLines.of(context, quiet))
                .exceptionallyCompose(ProgressLines::failed))
        .thenRun(() -> context.print(whole));
  }
}
