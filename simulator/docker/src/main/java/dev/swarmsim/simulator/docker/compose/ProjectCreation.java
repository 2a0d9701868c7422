package dev.swarmsim.simulator.docker.compose;

import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.CommandStreams;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.container.CreateCommand;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.stack.ComposeOptions;
import dev.swarmsim.simulator.docker.stackfile.Project;
import dev.swarmsim.simulator.docker.stackfile.Project.Service;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineContainers;
import dev.swarmsim.simulator.engine.dockerd.ImagePull;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Creates the images, networks, volumes and containers that are missing or have changed. */
record ProjectCreation(ProjectContext project) {
  private static final int MAX_REPLICAS = 1_000;

  /** Pulls a missing image that the service names. With a build context, the pull may fail. */
  CompletableFuture<Void> pull(Service service, boolean rebuild) {
    boolean builds = !service.build().isEmpty();
    String image = service.image();
    boolean unnamed = image.equals(project.model().name() + "-" + service.name());
    if (hasImage(service) || (builds && (rebuild || unnamed))) {
      return Futures.done();
    }
    String tagged = image.lastIndexOf(':') > image.lastIndexOf('/') ? image : image + ":latest";
    ImagePull pull =
        project.context().daemon().images().pull(tagged, project.context().login(tagged));
    return project
        .step(
            "Image " + image,
            "Pulling",
            "Pulled",
            () -> pull.accepted().thenCompose(_ -> pull.follow((_, _) -> {})))
        .exceptionallyCompose(failure -> {
          project.report(
              "Image " + image, (builds ? "" : "Error ") + Futures.cause(failure).getMessage());
          return builds ? Futures.done() : CompletableFuture.failedFuture(failure);
        });
  }

  CompletableFuture<Void> build(Service service, boolean rebuild) {
    boolean needed = !service.build().isEmpty() && (rebuild || !hasImage(service));
    return needed ? project.build(service, List.of()) : Futures.done();
  }

  private boolean hasImage(Service service) {
    return project.context().engine().images().find(service.image()).isPresent();
  }

  CompletableFuture<Void> resource(Project.Resource resource) {
    return project.labels(resource).thenCompose(found -> resource(resource, found));
  }

  private CompletableFuture<Void> resource(
      Project.Resource resource, Optional<Map<String, String>> found) {
    String name = resource.name();
    String hash = hash(resource.flags());
    if (found.isEmpty() && resource.external()) {
      String text =
          resource.kind().equals("volume")
              ? "external volume \"%s\" not found"
              : "network %s declared as external, but could not be found";
      throw DockerException.refusal(text.formatted(name));
    } else if (found.isEmpty()) {
      List<String> rest =
          List.of(label("project", project.model().name()), label("config-hash", hash), name);
      var create = project.command(resource.kind() + " create", resource.flags(), rest);
      String subject = DisplayText.title(resource.kind()) + " " + name;
      return project.step(subject, "Creating", "Created", () -> create.run(silent()));
    } else if (!resource.external()
        && !hash.equals(found.get().get(Project.LABEL + "config-hash"))) {
      throw ProjectContext.notSimulated(
          "Compose with the existing %s %s, which has other settings or was created by hand"
              .formatted(resource.kind(), name));
    }
    return Futures.done();
  }

  CompletableFuture<Void> orphans(boolean remove) {
    List<String> names =
        project.orphans().stream()
            .sorted(Comparator.comparingLong(Container::createdAtNanos).reversed())
            .map(Container::name)
            .toList();
    if (!remove && !names.isEmpty()) {
      ComposeOptions.log(
          project.context(),
          "Found orphan containers (%s) for this project. If you removed or renamed this service in your compose file, you can run this command with the --remove-orphans flag to clean it up."
              .formatted(String.join(", ", names)));
    }
    return project.remove(remove ? project.orphans() : List.of(), false);
  }

  CompletableFuture<Void> containers(List<Service> services, Predicate<Service> forced) {
    var existing = project.containersByService();
    return project.each(
        services, one -> containers(one, existing.apply(one.name()), forced.test(one)));
  }

  private CompletableFuture<Void> containers(
      Service service, List<Container> existing, boolean force) {
    if (service.replicas() > MAX_REPLICAS) {
      throw ProjectContext.notSimulated("more than " + MAX_REPLICAS + " replicas with Compose");
    }
    var old = new TreeMap<String, Container>();
    existing.forEach(one -> old.put(ProjectContext.label(one, "container-number"), one));
    List<String> numbers =
        IntStream.rangeClosed(1, service.replicas()).mapToObj(Integer::toString).toList();
    return project
        .each(
            numbers,
            number -> container(service, number, Optional.ofNullable(old.remove(number)), force))
        .thenCompose(_ -> project.remove(List.copyOf(old.values()), false));
  }

  private CompletableFuture<Void> container(
      Service service, String number, Optional<Container> old, boolean force) {
    CommandContext context = project.context();
    String name =
        service.containerName().isEmpty()
            ? String.join("-", project.model().name(), service.name(), number)
            : service.containerName();
    var fields = new TreeMap<String, Object>();
    service.fields().accept(service.containerName(), fields);
    String hash = hash(List.of(service.create(), fields));
    String image = context.daemon().images().find(service.image()).id();
    var labels = new TreeMap<>(project.model().labels());
    labels.putAll(Map.of("service", service.name(), "container-number", number));
    labels.putAll(Map.of("config-hash", hash, "image", image));
    var needed = new StringJoiner(",");
    service.dependencies().forEach((other, when) -> needed.add(other + ":" + when + ":false"));
    labels.put("depends_on", needed.toString());
    old.ifPresent(one -> labels.put("replace", ComposeLogsCommand.name(project, one)));
    List<String> flags = new ArrayList<>();
    labels.forEach((key, value) -> flags.add(label(key, value)));
    List<String> arguments = new ArrayList<>(service.create());
    old.ifPresent(one -> keepAnonymousVolumes(one, arguments));
    var command = (CreateCommand) project.command("create", flags, arguments);
    var request = new LinkedHashMap<>(command.body(context));
    service.fields().accept(name, request);
    var backend = context.daemon().containers();
    Supplier<CompletableFuture<?>> create =
        () ->
            backend
                .create(name, request)
                .thenAccept(id ->
                    backend.warnings(id).forEach(text -> project.report(service.name(), text)));
    if (old.isEmpty()) {
      return project.step("Container " + name, "Creating", "Created", create);
    }
    Container one = old.get();
    EngineContainers engine = context.engine().lifecycle();
    if (force
        || !ProjectContext.label(one, "config-hash").equals(hash)
        || !ProjectContext.label(one, "image").equals(image)) {
      project.report("Container " + one.name(), "Recreate");
      return engine
          .stop(one.id(), OptionalLong.empty())
          .thenCompose(_ -> engine.remove(one.id(), false, false))
          .thenCompose(_ -> create.get())
          .thenRun(() -> project.report("Container " + one.name(), "Recreated"));
    } else if (one.state().alive()) {
      project.report("Container " + name, "Running");
    }
    return Futures.done();
  }

  /** Mounts the old container's anonymous volumes wherever the service names no source. */
  private void keepAnonymousVolumes(Container old, List<String> arguments) {
    for (Object item :
        (List<?>) project.context().daemon().containers().inspect(old.id()).get("Mounts")) {
      String volume = JsonView.of(item).text("Name");
      String target = JsonView.of(item).text("Destination");
      if (volume.matches("[0-9a-f]{64}")) {
        arguments.remove("--mount=type=volume,target=" + target + ",readonly=false");
        if (arguments.stream()
            .noneMatch(flag ->
                flag.matches("--(mount|volume)=.*[=:]" + Pattern.quote(target) + "/?([,:].*)?"))) {
          arguments.addFirst("--mount=type=volume,source=" + volume + ",target=" + target);
        }
      }
    }
  }

  /** Returns a context that discards the id that a create command prints. */
  private CommandContext silent() {
    CommandContext own = project.context();
    var streams =
        new CommandStreams() {
          @Override
          public Optional<String> input() {
            return Optional.empty();
          }

          @Override
          public void write(String text, boolean error) {}
        };
    return new CommandContext(
        own.engine(), own.clock(), own.files(), own.environment(), streams, own.tieBreak());
  }

  private static String label(String key, String value) {
    return "--label=" + Project.LABEL + key + "=" + value;
  }

  private static String hash(Object configuration) {
    return FileTrees.digest(new TreeMap<>(Map.of("/", Json.compact(configuration))));
  }
}
