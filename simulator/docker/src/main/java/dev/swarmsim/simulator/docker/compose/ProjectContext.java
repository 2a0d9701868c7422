package dev.swarmsim.simulator.docker.compose;

import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.stack.ComposeOptions;
import dev.swarmsim.simulator.docker.stackfile.ComposeException;
import dev.swarmsim.simulator.docker.stackfile.Project;
import dev.swarmsim.simulator.docker.stackfile.Project.Service;
import dev.swarmsim.simulator.docker.stackfile.ProjectLoader;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineContainers;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.engine.dockerd.SystemBackend;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The project of a running command, with the steps that several commands share. */
record ProjectContext(
    CommandContext context, Function<List<String>, Subcommand> docker, Project model) {
  static ProjectContext load(
      CommandContext context,
      Function<List<String>, Subcommand> docker,
      List<String> files,
      String name) {
    String directory = context.files().workingDirectory();
    var variables = new TreeMap<>(Map.of("HOME", "/root", "USER", "root", "PWD", directory));
    variables.putAll(context.environment().assigned());
    var loader =
        new ProjectLoader(
            context.files()::text, directory, variables, text -> ComposeOptions.log(context, text));
    try {
      Project model = loader.load(files, name);
      String own = "linux/" + SystemBackend.architecture(context.engine().info());
      for (Service service : model.services().values()) {
        if (!service.platform().isEmpty() && !service.platform().equals(own)) {
          throw notSimulated("the platform " + service.platform() + " on a machine with " + own);
        }
      }
      return new ProjectContext(context, docker, model);
    } catch (ComposeException | IllegalArgumentException invalid) {
      throw DockerException.refusal(invalid.getMessage());
    } catch (UnsupportedOperationException lacking) {
      throw notSimulated(lacking.getMessage() + " of Compose");
    }
  }

  static DockerException notSimulated(String what) {
    return DockerException.notSimulated(what);
  }

  /** Returns the named services, or else all, each after its dependencies. */
  List<Service> services(List<String> names, boolean withDependencies) {
    var chosen = new TreeSet<>(names.isEmpty() ? model.services().keySet() : names);
    for (String name : names) {
      if (!model.services().containsKey(name)) {
        throw DockerException.refusal("no such service: " + name);
      }
    }
    List<Service> all = List.copyOf(model.services().values());
    for (Service service : all.reversed()) {
      if (withDependencies && chosen.contains(service.name())) {
        chosen.addAll(service.dependencies().keySet());
      }
    }
    return all.stream().filter(service -> chosen.contains(service.name())).toList();
  }

  /**
   * Returns the project's containers, sorted by name, whose service passes a test. They lack the
   * defaults of their images.
   */
  List<Container> containers(Predicate<String> service) {
    return context.engine().containers().stream()
        .filter(one ->
            label(one, "project").equals(model.name()) && service.test(label(one, "service")))
        .sorted(Comparator.comparing(Container::name))
        .toList();
  }

  List<Container> containers(List<Service> services) {
    return containers(services.stream().map(Service::name).collect(Collectors.toSet())::contains);
  }

  /**
   * Lists the containers once, as Compose does before it works through the services. The result
   * returns those of a service by its name.
   */
  Function<String, List<Container>> containersByService() {
    Map<String, List<Container>> groups =
        containers(_ -> true).stream().collect(Collectors.groupingBy(one -> label(one, "service")));
    return service -> groups.getOrDefault(service, List.of());
  }

  static boolean runs(Container container) {
    return container.state().alive() || container.state() == Container.State.RESTARTING;
  }

  static String label(Container container, String name) {
    return container.task().getSpec().getContainer().getLabelsOrDefault(Project.LABEL + name, "");
  }

  /** Returns the labels of a network or volume; empty if it does not exist. */
  CompletableFuture<Optional<Map<String, String>>> labels(Project.Resource resource) {
    if (resource.kind().equals("volume")) {
      return CompletableFuture.completedFuture(
          context.engine().volumes().list().stream()
              .filter(volume -> volume.name().equals(resource.name()))
              .findFirst()
              .map(VolumeInfo::labels));
    }
    return context
        .engine()
        .networks()
        .list()
        .thenApply(all ->
            all.stream()
                .filter(network -> network.name().equals(resource.name()))
                .findFirst()
                .map(network -> network.network().getSpec().getAnnotations().getLabelsMap()));
  }

  Subcommand command(String name, List<String> flags, List<String> arguments) {
    return docker.apply(
        Stream.of(List.of(name.split(" ", -1)), flags, arguments).flatMap(List::stream).toList());
  }

  /** Runs an action between two lines of progress. */
  CompletableFuture<Void> step(
      String subject, String before, String after, Supplier<CompletableFuture<?>> action) {
    report(subject, before);
    return action.get().thenRun(() -> report(subject, after));
  }

  void report(String subject, String status) {
    if (!context.interrupted()) {
      context.printError(" " + subject + " " + status + " ");
    }
  }

  /** Runs an action for each item in turn, until one fails or the command is interrupted. */
  <T> CompletableFuture<Void> each(List<T> items, Function<T, CompletableFuture<Void>> action) {
    CompletableFuture<Void> chain = Futures.done();
    for (T item : items) {
      chain =
          chain.thenCompose(
              _ -> context.interrupted() ? new CompletableFuture<Void>() : action.apply(item));
    }
    return chain;
  }

  CompletableFuture<Void> build(Service service, List<String> flags) {
    return step(
        "Image " + service.image(),
        "Building",
        "Built",
        () -> {
          if (context.files().list(service.build().getLast()).isEmpty()) {
            String path =
                FileTrees.resolve(context.files().workingDirectory(), service.build().getLast());
            throw DockerException.refusal(
                "unable to prepare context: path \"" + path + "\" not found");
          }
          return command("build", service.build(), flags).run(context);
        });
  }

  /** Stops and removes containers concurrently. */
  CompletableFuture<Void> remove(List<Container> containers, boolean volumes) {
    EngineContainers engine = context.engine().lifecycle();
    List<CompletableFuture<Void>> removals = new ArrayList<>();
    for (Container one : containers) {
      String subject = "Container " + one.name();
      removals.add(
          step(subject, "Stopping", "Stopped", () -> engine.stop(one.id(), OptionalLong.empty()))
              .thenCompose(_ ->
                  step(
                      subject,
                      "Removing",
                      "Removed",
                      () -> engine.remove(one.id(), true, volumes))));
    }
    return each(removals, removal -> removal);
  }

  /** Returns the containers of services that the files do not define. */
  List<Container> orphans() {
    return containers(name -> !model.services().containsKey(name));
  }
}
