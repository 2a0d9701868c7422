package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds an object as dockerd does: by full id, then by exact name, then by id prefix (moby,
 * daemon/cluster/helpers.go).
 *
 * @param notFound creates the error for a reference that matches nothing
 * @param ambiguous creates the error for a reference and the number of objects that it matches
 */
public record Lookup<T>(
    Function<T, String> id,
    BiPredicate<T, String> hasName,
    Function<String, EngineException> notFound,
    BiFunction<String, Integer, EngineException> ambiguous) {
  public static final Lookup<Service> SERVICES =
      inSwarm("service", Service::getId, s -> s.getSpec().getAnnotations().getName());
  public static final Lookup<Task> TASKS = inSwarm("task", Task::getId, Dns::containerName);
  public static final Lookup<Node> NODES =
      inSwarm("node", Node::getId, node -> node.getDescription().getHostname());
  public static final Lookup<Secret> SECRETS =
      inSwarm("secret", Secret::getId, s -> s.getSpec().getAnnotations().getName());
  public static final Lookup<Config> CONFIGS =
      inSwarm("config", Config::getId, c -> c.getSpec().getAnnotations().getName());
  public static final Lookup<Network> SWARM_NETWORKS =
      inSwarm("network", Network::getId, n -> n.getSpec().getAnnotations().getName());
  public static final Lookup<NetworkInfo> NETWORKS =
      new Lookup<>(
          NetworkInfo::id,
          (network, name) -> network.name().equals(name),
          EngineErrors::noSuchNetwork,
          EngineErrors::ambiguousNetwork);
  public static final Lookup<Container> CONTAINERS =
      new Lookup<>(
          Container::id,
          (container, name) -> name.equals(container.name()) || name.equals("/" + container.name()),
          EngineErrors::noSuchContainer,
          (reference, _) -> ContainerErrors.ambiguous(reference));

  private static <T> Lookup<T> inSwarm(
      String kind, Function<T, String> id, Function<T, String> name) {
    return new Lookup<>(
        id,
        (object, reference) -> name.apply(object).equals(reference),
        reference -> new EngineException(404, kind + " " + reference + " not found"),
        (reference, matches) ->
            new EngineException(
                400, "%s %s is ambiguous (%s matches found)".formatted(kind, reference, matches)));
  }

  /**
   * Returns the object that a reference names.
   *
   * @throws EngineException 404 if there is none, 400 if the reference is ambiguous
   */
  public T find(List<T> all, String reference) {
    return search(all, reference).orElseThrow(() -> notFound.apply(reference));
  }

  /**
   * Returns the object that a reference names, if any. An empty reference names nothing.
   *
   * @throws EngineException 400 if the reference is ambiguous
   */
  public Optional<T> search(List<T> all, String reference) {
    if (reference.isEmpty()) {
      return Optional.empty();
    }
    return unique(all, reference, object -> id.apply(object).equals(reference))
        .or(() -> unique(all, reference, object -> hasName.test(object, reference)))
        .or(() -> unique(all, reference, object -> id.apply(object).startsWith(reference)));
  }

  private Optional<T> unique(List<T> all, String reference, Predicate<T> rule) {
    List<T> found = all.stream().filter(rule).toList();
    if (found.size() > 1) {
      throw ambiguous.apply(reference, found.size());
    }
    return found.stream().findFirst();
  }
}
