package dev.swarmsim.simulator.docker.compose;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.stackfile.Project.Service;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Container.Health;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Creates what a project lacks, starts each service after its dependencies, and follows the logs.
 */
@Command(
    name = "docker compose up",
    customSynopsis = "docker compose up [OPTIONS] [SERVICE...]",
    description = "Create and start containers")
final class ComposeUpCommand extends ComposeCommand.OfProject {
  private static final long POLL_NANOS = 500_000_000;

  @Option(
      names = {"-d", "--detach"},
      description = "Does not follow the logs.")
  private boolean detach;

  @Option(names = "--build", description = "Builds images even if they exist.")
  private boolean build;

  @Option(names = "--force-recreate", description = "Recreates unchanged containers too.")
  private boolean force;

  @Option(names = "--remove-orphans", description = "Removes containers of undefined services.")
  private boolean orphans;

  @Override
  CompletableFuture<Void> run(ProjectContext project) {
    List<Service> services = project.services(arguments(), true);
    if (services.isEmpty()) {
      throw DockerException.refusal("no service selected");
    }
    var creation = new ProjectCreation(project);
    var resources = services.stream().flatMap(one -> one.resources().stream()).toList();
    return project
        .each(services, one -> creation.pull(one, build))
        .thenCompose(_ -> project.each(services, one -> creation.build(one, build)))
        .thenCompose(_ -> project.each(resources, creation::resource))
        .thenCompose(_ -> creation.orphans(orphans))
        .thenCompose(_ -> creation.containers(services, this::isForced))
        .thenCompose(_ -> detach ? start(project, services) : attach(project, services));
  }

  private boolean isForced(Service service) {
    return force && (arguments().isEmpty() || arguments().contains(service.name()));
  }

  private static CompletableFuture<Void> attach(ProjectContext project, List<Service> services) {
    CommandContext context = project.context();
    var names =
        project.containers(services).stream().map(one -> ComposeLogsCommand.name(project, one));
    context.print("Attaching to " + String.join(", ", names.toList()));
    CompletableFuture<Void> started = start(project, services);
    CompletableFuture<Void> ended = ComposeLogsCommand.watch(project, services, started).end();
    context.whenInterrupted(() -> {
      if (context.streams().forwardsCtrlC()) {
        context.printError("Gracefully Stopping... press Ctrl+C again to force");
        for (Container one : project.containers(services)) {
          context.printError(" Container " + one.name() + " Stopping ");
          var _ = context.engine().lifecycle().stop(one.id(), OptionalLong.empty());
        }
      }
    });
    return started.thenCompose(_ -> ended);
  }

  /** Starts independent services concurrently, and ends when all have started or failed. */
  private static CompletableFuture<Void> start(ProjectContext project, List<Service> services) {
    Map<String, CompletableFuture<Void>> starts = new LinkedHashMap<>();
    var containers = project.containersByService();
    CompletableFuture<Void> all = Futures.done();
    for (Service service : services) {
      List<String> needed = List.copyOf(service.dependencies().keySet());
      CompletableFuture<Void> start =
          project
              .each(
                  needed,
                  name ->
                      starts
                          .get(name)
                          .thenCompose(_ ->
                              await(
                                  project,
                                  service.dependencies().get(name),
                                  containers.apply(name))))
              .thenCompose(
                  _ -> project.each(containers.apply(service.name()), one -> start(project, one)));
      starts.put(service.name(), start);
      all = all.thenCombine(start, (_, _) -> null);
    }
    return all;
  }

  private static CompletableFuture<Void> start(ProjectContext project, Container container) {
    return container.state().alive()
        ? Futures.done()
        : project.step(
            "Container " + container.name(),
            "Starting",
            "Started",
            () -> project.context().engine().lifecycle().start(container.id()));
  }

  /** Waits until the containers of a dependency meet its condition. */
  private static CompletableFuture<Void> await(
      ProjectContext project, String condition, List<Container> containers) {
    return project.each(
        condition.equals("service_started") ? List.<Container>of() : containers,
        one -> {
          project.report("Container " + one.name(), "Waiting");
          return poll(project, one.id(), condition.equals("service_healthy"));
        });
  }

  private static CompletableFuture<Void> poll(ProjectContext project, String id, boolean health) {
    Container one = project.context().engine().lifecycle().find(id);
    String subject = "Container " + one.name();
    String service = ProjectContext.label(one, "service");
    boolean exited = one.state() == Container.State.EXITED;
    if (health && (exited || one.health() == Health.NONE || one.health() == Health.UNHEALTHY)) {
      String state = one.health() == Health.NONE ? "has no healthcheck configured" : "is unhealthy";
      String why = exited ? "exited (" + one.exitCode() + ")" : state;
      project.report(subject, "Error dependency " + service + " failed to start");
      throw DockerException.refusal(
          "dependency failed to start: container " + one.name() + " " + why);
    } else if (exited && one.exitCode() != 0) {
      String error =
          "service \"" + service + "\" didn't complete successfully: exit " + one.exitCode();
      project.report(subject, "Error " + error);
      throw DockerException.refusal(error);
    } else if (exited
        || (health && one.health() == Health.HEALTHY)
        || project.context().interrupted()) {
      project.report(subject, health ? "Healthy" : "Exited");
      return Futures.done();
    }
    return project.context().clock().sleep(POLL_NANOS).thenCompose(_ -> poll(project, id, health));
  }
}
