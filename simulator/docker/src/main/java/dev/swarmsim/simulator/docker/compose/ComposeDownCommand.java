package dev.swarmsim.simulator.docker.compose;

import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.stackfile.Project;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Removes the containers and networks of a project, dependent services first. */
@Command(
    name = "docker compose down",
    customSynopsis = "docker compose down [OPTIONS] [SERVICE...]",
    description = "Stop and remove containers, networks")
final class ComposeDownCommand extends ComposeCommand.OfProject {
  @Option(
      names = {"-v", "--volumes"},
      description = "Removes the volumes too.")
  private boolean volumes;

  @Option(names = "--remove-orphans", description = "Removes containers of undefined services.")
  private boolean orphans;

  @Override
  CompletableFuture<Void> run(ProjectContext project) {
    if (!arguments().isEmpty()) {
      throw ProjectContext.notSimulated("docker compose down SERVICE");
    }
    List<Project.Service> services = project.services(List.of(), false).reversed();
    var resources =
        services.stream()
            .flatMap(one -> one.resources().stream())
            .filter(one -> !one.external() && (volumes || one.kind().equals("network")))
            .distinct()
            .toList();
    var containers = project.containersByService();
    return project
        .each(services, one -> project.remove(containers.apply(one.name()), volumes))
        .thenCompose(_ -> project.remove(orphans ? project.orphans() : List.of(), volumes))
        .thenCompose(_ ->
            project.each(
                resources,
                one ->
                    project
                        .labels(one)
                        .thenCompose(labels -> remove(project, one, labels.orElse(Map.of())))));
  }

  private static CompletableFuture<Void> remove(
      ProjectContext project, Project.Resource resource, Map<String, String> labels) {
    if (!project.model().name().equals(labels.get(Project.LABEL + "project"))) {
      return Futures.done();
    }
    String subject = DisplayText.title(resource.kind()) + " " + resource.name();
    var engine = project.context().engine();
    project.report(subject, "Removing");
    return Futures.done()
        .thenCompose(_ ->
            resource.kind().equals("network")
                ? engine.networks().remove(resource.name())
                : Futures.done().thenRun(() -> engine.volumes().remove(resource.name(), true)))
        .handle((_, failure) -> {
          if (failure != null
              && !Futures.refusal(failure).matches(".*(active endpoints|in use).*")) {
            throw new CompletionException(failure);
          }
          project.report(subject, failure == null ? "Removed" : "Resource is still in use");
          return null;
        });
  }
}
