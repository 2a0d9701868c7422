package dev.swarmsim.simulator.docker.compose;

import dev.swarmsim.simulator.docker.stack.ComposeOptions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Builds the images of a project. */
@Command(
    name = "docker compose build",
    customSynopsis = "docker compose build [OPTIONS] [SERVICE...]",
    description = "Build or rebuild services")
final class ComposeBuildCommand extends ComposeCommand.OfProject {
  @Option(names = "--no-cache", description = "Runs every instruction again.")
  private boolean noCache;

  @Override
  CompletableFuture<Void> run(ProjectContext project) {
    var services =
        project.services(arguments(), false).stream()
            .filter(one -> !one.build().isEmpty())
            .toList();
    if (services.isEmpty()) {
      ComposeOptions.log(project.context(), "No services to build");
    }
    return project.each(
        services, one -> project.build(one, noCache ? List.of("--no-cache") : List.of()));
  }
}
