package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.ArgumentCount;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.dockerd.ImagePull;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Pulls an image from the simulated registry. */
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
  public ArgumentCount argumentCount() {
    return ArgumentCount.exactly(1);
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    String reference = arguments().getFirst();
    boolean tagged = reference.lastIndexOf(':') > reference.lastIndexOf('/');
    String name = tagged || reference.contains("@") ? reference : reference + ":latest";
    String repository = name.replaceFirst("[:@][^/]*$", "");
    String whole = (repository.contains("/") ? "docker.io/" : "docker.io/library/") + name;
    if (!quiet && !tagged) {
      context.print("Using default tag: latest");
    }
    ImagePull pull = context.daemon().images().pull(name);
    return pull.accepted()
        .thenCompose(accepted -> pull.follow((id, status) -> print(context, id, status)))
        .thenRun(() -> context.print(whole));
  }

  private void print(CommandContext context, String id, String status) {
    if (!quiet) {
      context.print(id.isEmpty() ? status : id + ": " + status);
    }
  }
}
