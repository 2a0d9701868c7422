package dev.swarmsim.simulator.docker.compose;

import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.log.LogWatch;
import dev.swarmsim.simulator.docker.stackfile.Project;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.engine.dockerd.LogFilter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the logs of a project, each line after the name of its container. */
@Command(
    name = "docker compose logs",
    customSynopsis = "docker compose logs [OPTIONS] [SERVICE...]",
    description = "View output from containers")
final class ComposeLogsCommand extends ComposeCommand.OfProject {
  @Option(
      names = {"-f", "--follow"},
      description = "Follows the logs.")
  private boolean follow;

  @Option(
      names = {"-n", "--tail"},
      paramLabel = "N",
      description = "Lines from the end of each log.")
  private String tail = "all";

  @Override
  CompletableFuture<Void> run(ProjectContext project) {
    List<Project.Service> services = project.services(arguments(), false);
    var filter = new LogFilter(tail, Optional.empty(), Optional.empty());
    List<Container> containers = project.containers(services);
    for (Container container : containers) {
      project
          .context()
          .engine()
          .gapOfLog(container.id())
          .ifPresent(project.context().streams()::lacks);
      List<LogLine> log = project.context().engine().logs(container.id());
      log.stream()
          .skip(filter.firstIndex(log))
          .forEach(line ->
              project.context().print(prefix(project, containers, container) + line.text()));
    }
    return follow ? watch(project, services, Futures.done()).end() : Futures.done();
  }

  /**
   * Follows the log lines and the exits of a project's containers. It ends if the start fails, or
   * when the start is complete and no container runs.
   */
  static LogWatch watch(
      ProjectContext project, List<Project.Service> services, CompletableFuture<Void> started) {
    return new LogWatch(
        project.context(),
        from -> printSince(project, project.containers(services), from),
        () ->
            started.isCompletedExceptionally()
                || (started.isDone()
                    && project.containers(services).stream().noneMatch(ProjectContext::runs)));
  }

  private static void printSince(ProjectContext project, List<Container> containers, long nanos) {
    for (Container one : containers) {
      project.context().engine().logs(one.id()).stream()
          .filter(line -> line.timeNanos() > nanos)
          .forEach(line -> project.context().print(prefix(project, containers, one) + line.text()));
      if (one.endedAtNanos() > nanos) {
        project
            .context()
            .engine()
            .gapOfExit(one.id())
            .or(() -> project.context().engine().gapOfLog(one.id()))
            .ifPresent(project.context().streams()::lacks);
        project
            .context()
            .print(
                name(project, one)
                    + " exited with code "
                    + one.exitCode()
                    + (one.state() == Container.State.EXITED ? "" : " (restarting)"));
      }
    }
  }

  private static String prefix(ProjectContext project, List<Container> all, Container container) {
    int width = all.stream().mapToInt(one -> name(project, one).length()).max().orElse(0);
    return name(project, container)
        + " ".repeat(width - name(project, container).length())
        + "  | ";
  }

  /** Returns a container's name without that of the project. */
  static String name(ProjectContext project, Container container) {
    String own =
        ProjectContext.label(container, "service")
            + "-"
            + ProjectContext.label(container, "container-number");
    return container.name().equals(project.model().name() + "-" + own) ? own : container.name();
  }
}
