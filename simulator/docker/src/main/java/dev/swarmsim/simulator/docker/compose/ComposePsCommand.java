package dev.swarmsim.simulator.docker.compose;

import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.container.ContainerTable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the containers of a project. */
@Command(
    name = "docker compose ps",
    customSynopsis = "docker compose ps [OPTIONS] [SERVICE...]",
    description = "List containers")
final class ComposePsCommand extends ComposeCommand.OfProject {
  @Option(
      names = {"-a", "--all"},
      description = "Shows stopped containers too.")
  private boolean all;

  @Option(
      names = {"-q", "--quiet"},
      description = "Prints only ids.")
  private boolean quiet;

  @Override
  CompletableFuture<Void> run(ProjectContext project) {
    var chosen =
        arguments().isEmpty()
            ? project.containers(_ -> true)
            : project.containers(project.services(arguments(), false));
    var shown = chosen.stream().filter(one -> all || ProjectContext.runs(one)).toList();
    project.context().listed(shown);
    if (quiet) {
      shown.forEach(one -> project.context().print(one.id()));
    } else {
      var backend = project.context().daemon().containers();
      var completed = shown.stream().map(one -> backend.find(one.id())).toList();
      project.context().printText(ContainerTable.ofProject(project.context(), completed));
    }
    return Futures.done();
  }
}
