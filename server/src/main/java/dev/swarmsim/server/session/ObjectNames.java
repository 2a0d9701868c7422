package dev.swarmsim.server.session;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.swarm.ServedStore;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Capability;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Maps ids, join tokens and unlock keys of a world to names and back.
 *
 * <p>Another build may generate different ids for the same objects, but names are stable: {@code
 * service web}, {@code node w1}, {@code task web.2 1} (the newest task of slot 2), {@code container
 * task web.2 1}, {@code container m1 tool}, {@code token worker}, {@code key unlock}.
 */
public final class ObjectNames {
  /** Full id of 25 or 64 characters, or a prefix of at least 12 as docker prints it. */
  private static final Pattern ID =
      Pattern.compile("(?<![0-9A-Za-z_-])[0-9a-z]{12,64}(?![0-9A-Za-z_-])");

  private static final Pattern SECRET =
      Pattern.compile("SWMTKN-1-[0-9a-z]+-[0-9a-z]+|SWMKEY-1-[0-9A-Za-z+/]+");

  private static final String SECRET_PREFIX = "SWM";
  private static final int ID_LENGTH = 25;
  private static final String WORKER_TOKEN = "token worker";
  private static final String MANAGER_TOKEN = "token manager";
  private static final String UNLOCK_KEY = "key unlock";

  /** Object kinds with a unique, immutable name. */
  private static final List<ObjectKind<?>> NAMED =
      List.of(ObjectKind.SERVICE, ObjectKind.NETWORK, ObjectKind.SECRET, ObjectKind.CONFIG);

  private final WorldStage stage;

  public ObjectNames(WorldStage stage) {
    this.stage = stage;
  }

  /** Returns the strings in a request that look like an id, a join token or an unlock key. */
  static List<String> ids(HttpRequest request) {
    var found = new ArrayList<String>();
    Stream.concat(
            Stream.of(request.path(), request.body()),
            request.query().values().stream().flatMap(List::stream))
        .filter(text -> text.length() >= 12)
        .forEach(text -> {
          SECRET.matcher(text).results().forEach(match -> found.add(match.group()));
          ID.matcher(text).results().forEach(match -> found.add(match.group()));
        });
    return found;
  }

  /** Replaces ids in a single pass, since one object's new id may be another's old id. */
  static String replace(String text, SortedMap<String, String> ids) {
    return ids.isEmpty() ? text : replace(SECRET, replace(ID, text, ids), ids);
  }

  private static String replace(Pattern form, String text, SortedMap<String, String> ids) {
    return form.matcher(text)
        .replaceAll(
            found -> Matcher.quoteReplacement(ids.getOrDefault(found.group(), found.group())));
  }

  /**
   * Returns the name for each id in a request.
   *
   * @param endpoint endpoint that received it; container ids are local to a node
   */
  public SortedMap<String, String> in(String endpoint, HttpRequest request) {
    var names = new TreeMap<String, String>();
    List<String> ids = ids(request);
    if (ids.isEmpty()) {
      return names;
    }
    List<String> nodes =
        stage.names().stream().filter(node -> endpoint.endsWith(" " + node)).toList();
    for (String id : ids) {
      // JSON bodies have full ids; most other matches there are words or image digests.
      boolean abbreviated = !request.body().startsWith("{") || !request.body().contains(id);
      Optional<String> name =
          abbreviated || id.length() == ID_LENGTH || id.startsWith(SECRET_PREFIX)
              ? name(id)
              : Optional.empty();
      name.or(() -> abbreviated ? containerName(nodes, id) : Optional.empty())
          .ifPresent(found -> names.put(id, found));
    }
    return names;
  }

  /** Returns the leader's store, or else that of any manager. */
  private Optional<StoreView> store() {
    return stage.orchestrator().has(Capability.SWARM_API)
        ? ServedStore.of(stage)
        : Optional.empty();
  }

  private Optional<String> name(String id) {
    Optional<StoreView> store = store();
    if (id.startsWith(SECRET_PREFIX)) {
      return store.flatMap(StoreView::cluster).flatMap(cluster -> secretName(cluster, id));
    }
    return store.flatMap(objects -> objectName(objects, id));
  }

  private static Optional<String> secretName(Cluster cluster, String secret) {
    if (secret.equals(cluster.getJoinTokens().getWorker())) {
      return Optional.of(WORKER_TOKEN);
    }
    if (secret.equals(cluster.getJoinTokens().getManager())) {
      return Optional.of(MANAGER_TOKEN);
    }
    return secret.equals(cluster.getUnlockKey()) ? Optional.of(UNLOCK_KEY) : Optional.empty();
  }

  private static Optional<String> objectName(StoreView objects, String id) {
    for (ObjectKind<?> kind : NAMED) {
      Optional<String> name = objectName(objects, kind, id);
      if (name.isPresent()) {
        return name;
      }
    }
    return find(objects, ObjectKind.NODE, id)
        .map(node -> "node " + hostname(node))
        .or(() -> find(objects, ObjectKind.TASK, id).map(task -> taskName(objects, task)));
  }

  private static <T> Optional<String> objectName(StoreView objects, ObjectKind<T> kind, String id) {
    return find(objects, kind, id).map(object -> kind.noun() + " " + kind.name(object));
  }

  private static <T> Optional<T> find(StoreView objects, ObjectKind<T> kind, String id) {
    if (id.length() == ID_LENGTH) {
      return objects.get(kind, id);
    }
    return id.length() > ID_LENGTH
        ? Optional.empty()
        : objects.all(kind).stream().filter(one -> kind.id(one).startsWith(id)).findFirst();
  }

  private static String hostname(Node node) {
    return node.getDescription().getHostname();
  }

  private static String taskName(StoreView objects, Task task) {
    List<Task> history = history(objects, task.getServiceId(), slotOrNode(objects, task));
    return "task %s.%s %d"
        .formatted(
            task.getServiceAnnotations().getName(),
            slotOrNode(objects, task),
            1 + history.stream().map(Task::getId).toList().indexOf(task.getId()));
  }

  /** Returns the slot of a task, or its node if it has no slot. */
  private static String slotOrNode(StoreView objects, Task task) {
    return task.getSlot() > 0
        ? Long.toString(task.getSlot())
        : objects
            .get(ObjectKind.NODE, task.getNodeId())
            .map(ObjectNames::hostname)
            .orElse(task.getNodeId());
  }

  /** Returns the tasks of one slot or node, newest first. */
  private static List<Task> history(StoreView objects, String serviceId, String slotOrNode) {
    return objects.tasksOfService(serviceId).stream()
        .filter(task -> slotOrNode(objects, task).equals(slotOrNode))
        .sorted(Comparator.comparingLong((Task task) -> task.getMeta().getVersion()).reversed())
        .sorted(Comparator.comparing((Task task) -> !isDesired(task)))
        .toList();
  }

  private static boolean isDesired(Task task) {
    return task.getDesiredState().getNumber() <= TaskState.RUNNING_VALUE;
  }

  private Optional<String> containerName(List<String> nodes, String id) {
    for (String node : nodes.isEmpty() ? stage.names() : nodes) {
      Optional<Container> found =
          containers(node).filter(container -> container.id().startsWith(id)).findFirst();
      if (found.isPresent()) {
        return Optional.of(containerName(node, found.get()));
      }
    }
    return Optional.empty();
  }

  private String containerName(String node, Container container) {
    return "container "
        + (container.isOwn()
            ? node + " " + container.name()
            : store()
                .filter(
                    objects -> objects.get(ObjectKind.TASK, container.task().getId()).isPresent())
                .map(objects -> taskName(objects, container.task()))
                .orElse(node + " " + container.name()));
  }

  private Stream<Container> containers(String node) {
    return stage.engine(node).map(Engine::containers).orElse(List.of()).stream();
  }

  /** Returns the current id, token or key for a name; empty if there is no such object. */
  Optional<String> id(String name) {
    String[] words = name.split(" ", -1);
    return switch (words[0]) {
      case "token" ->
          store()
              .flatMap(StoreView::cluster)
              .map(Cluster::getJoinTokens)
              .map(all -> name.equals(WORKER_TOKEN) ? all.getWorker() : all.getManager());
      case "key" ->
          store()
              .flatMap(StoreView::cluster)
              .map(Cluster::getUnlockKey)
              .filter(key -> !key.isEmpty());
      case "node" ->
          store()
              .flatMap(objects ->
                  objects.all(ObjectKind.NODE).stream()
                      .filter(node -> hostname(node).equals(words[1]))
                      .max(Comparator.comparingLong(one -> one.getMeta().getVersion())))
              .map(Node::getId);
      case "task" -> task(words[1], Integer.parseInt(words[2])).map(Task::getId);
      case "container" ->
          words.length == 4 && words[1].equals("task")
              ? task(words[2], Integer.parseInt(words[3])).flatMap(this::container)
              : containers(words[1])
                  .filter(container -> container.name().equals(words[2]))
                  .map(Container::id)
                  .findFirst();
      default ->
          NAMED.stream()
              .filter(kind -> kind.noun().equals(words[0]))
              .findFirst()
              .flatMap(kind -> named(kind, words[1]));
    };
  }

  private <T> Optional<String> named(ObjectKind<T> kind, String name) {
    return store().flatMap(objects -> objects.named(kind, name)).map(kind::id);
  }

  private Optional<Task> task(String serviceAndPlace, int number) {
    int dot = serviceAndPlace.lastIndexOf('.');
    return store()
        .flatMap(objects ->
            objects
                .named(ObjectKind.SERVICE, serviceAndPlace.substring(0, dot))
                .map(service ->
                    history(objects, service.getId(), serviceAndPlace.substring(dot + 1))))
        .filter(history -> history.size() >= number)
        .map(history -> history.get(number - 1));
  }

  private Optional<String> container(Task task) {
    return stage.names().stream()
        .flatMap(this::containers)
        .filter(container -> container.task().getId().equals(task.getId()))
        .map(Container::id)
        .findFirst();
  }

  /**
   * Returns the current version of an object, which an update must specify.
   *
   * @param kind as in the request path: {@code services}, {@code nodes}, {@code swarm}, ...
   * @param id the object's id; ignored for {@code swarm}
   */
  OptionalLong version(String kind, String id) {
    Optional<StoreView> store = store();
    return switch (kind) {
      case "services" -> version(store, ObjectKind.SERVICE, id);
      case "nodes" -> version(store, ObjectKind.NODE, id);
      case "secrets" -> version(store, ObjectKind.SECRET, id);
      case "configs" -> version(store, ObjectKind.CONFIG, id);
      case "swarm" ->
          store
              .flatMap(StoreView::cluster)
              .map(cluster -> OptionalLong.of(cluster.getMeta().getVersion()))
              .orElse(OptionalLong.empty());
      default -> OptionalLong.empty();
    };
  }

  private static <T> OptionalLong version(
      Optional<StoreView> store, ObjectKind<T> kind, String id) {
    return store
        .flatMap(objects -> objects.get(kind, id))
        .map(object -> OptionalLong.of(kind.meta(object).getVersion()))
        .orElse(OptionalLong.empty());
  }
}
