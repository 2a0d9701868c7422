package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.dockerd.ImagePull;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Pulls an image from the simulated registry. */
@Command(
    name = "docker pull",
    customSynopsis = "docker pull [OPTIONS] NAME[:TAG|@DIGEST]",
    description = "Download an image from a registry")
final class PullCommand extends DockerCommand {
  @Option(
      names = {"-q", "--quiet"},
      description = "Prints the image's name only.")
  private boolean quiet;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.exactly(1);
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    String reference = arguments().getFirst();
    boolean tagged = reference.lastIndexOf(':') > reference.lastIndexOf('/');
    String name = tagged || reference.contains("@") ? reference : reference + ":latest";
    String repository = name.replaceFirst("[:@][^/]*$", "");
    String whole = (repository.contains("/") ? "docker.io/" : "docker.io/library/") + name;
    if (!quiet && !tagged) {
      session.print("Using default tag: latest");
    }
    ImagePull pull = session.daemon().images().pull(name);
    return pull.accepted()
        .thenCompose(accepted -> pull.follow((id, status) -> print(session, id, status)))
        .thenRun(() -> session.print(whole));
  }

  private void print(Session session, String id, String status) {
    if (!quiet) {
      session.print(id.isEmpty() ? status : id + ": " + status);
    }
  }
}
