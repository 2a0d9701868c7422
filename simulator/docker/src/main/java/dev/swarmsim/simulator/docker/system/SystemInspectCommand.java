package dev.swarmsim.simulator.docker.system;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.output.InspectingCommand;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import dev.swarmsim.simulator.engine.json.ConfigJson;
import dev.swarmsim.simulator.engine.json.ImageJson;
import dev.swarmsim.simulator.engine.json.NodeNetworkJson;
import dev.swarmsim.simulator.engine.json.SecretJson;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import dev.swarmsim.simulator.engine.json.TaskJson;
import dev.swarmsim.simulator.engine.json.VolumeJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the object that a name or id refers to, whatever its type. */
@Command(
    name = "docker inspect",
    customSynopsis = "docker inspect [OPTIONS] NAME|ID [NAME|ID...]",
    description = "Return low-level information on Docker objects")
final class SystemInspectCommand extends InspectingCommand {

  private static final int NOT_FOUND = 404;
  private static final int NOT_A_MANAGER = 503;

  /** Types that are queried concurrently, in docker's order of precedence. */
  private static final List<String> TYPES =
      List.of("container", "image", "network", "volume", "service", "task", "node", "secret");

  /** Queried only if no other type matches. */
  private static final String CONFIG = "config";

  @Option(names = "--type", paramLabel = "TYPE", description = "Only objects of that type.")
  private String type = "";

  @Option(
      names = {"-s", "--size"},
      description = "Accepted; containers have no size here.")
  @SuppressWarnings("UnusedVariable") // The option is only accepted.
  private boolean size;

  @Override
  public void check() {
    super.check();
    if (!type.isEmpty() && !TYPES.contains(type) && !type.equals(CONFIG)) {
      throw DockerException.refusal("\"" + type + "\" is not a valid value for --type");
    }
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    String missing = type.isEmpty() ? "Error: No such object: " : "error: no such " + type + ": ";
    return inspectEach(
        context,
        reference ->
            search(context, reference)
                .thenApply(found ->
                    found.orElseThrow(() ->
                        DockerException.refusal(missing + reference)
                            .because(List.of(EngineErrors.noSuchContainer(reference))))));
  }

  private CompletableFuture<Optional<Map<String, Object>>> search(
      CommandContext context, String reference) {
    if (!type.isEmpty()) {
      return query(context, type, reference);
    }
    var queries = TYPES.stream().map(kind -> query(context, kind, reference)).toList();
    // A failed query counts only if no type before it has a match.
    CompletableFuture<Optional<Map<String, Object>>> first =
        CompletableFuture.allOf(queries.toArray(CompletableFuture<?>[]::new))
            .handle((_, _) -> Optional.empty());
    for (var query : queries) {
      first = orElse(first, () -> query);
    }
    return orElse(first, () -> query(context, CONFIG, reference));
  }

  private static <T> CompletableFuture<Optional<T>> orElse(
      CompletableFuture<Optional<T>> first, Supplier<CompletableFuture<Optional<T>>> next) {
    return first.thenCompose(found -> found.isPresent() ? first : next.get());
  }

  private static CompletableFuture<Optional<Map<String, Object>>> query(
      CommandContext context, String kind, String reference) {
    return Futures.done()
        .thenCompose(_ -> inspect(context, kind, reference))
        .thenApply(Optional::of)
        .exceptionallyCompose(failure ->
            Futures.cause(failure) instanceof EngineException error
                    && (error.status() == NOT_FOUND || error.status() == NOT_A_MANAGER)
                ? CompletableFuture.completedFuture(Optional.empty())
                : CompletableFuture.failedFuture(failure));
  }

  private static CompletableFuture<Map<String, Object>> inspect(
      CommandContext context, String kind, String reference) {
    Dockerd daemon = context.daemon();
    return switch (kind) {
      case "container" -> CompletableFuture.completedFuture(context.inspect(reference));
      case "image" ->
          CompletableFuture.completedFuture(ImageJson.inspected(daemon.images().local(reference)));
      case "network" -> daemon.networks().find(reference, "", false).thenApply(NodeNetworkJson::of);
      case "volume" ->
          CompletableFuture.completedFuture(
              VolumeJson.of(context.engine().volumes().find(reference)));
      case "service" -> daemon.services().find(reference).thenApply(ServiceJson::withDefaults);
      case "task" -> daemon.tasks().find(reference).thenApply(TaskJson::of);
      case "node" ->
          daemon.nodes().find(reference).thenApply(node -> daemon.certificates().json(node));
      case "secret" -> daemon.secrets().find(reference).thenApply(SecretJson::of);
      case CONFIG -> daemon.configs().find(reference).thenApply(ConfigJson::of);
      default -> throw new IllegalArgumentException("unknown type " + kind);
    };
  }
}
