package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.ImageDefaults;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.catalog.PublicImage;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.ContainerCreateJson;
import dev.swarmsim.simulator.engine.json.ContainerJson;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import dev.swarmsim.simulator.engine.json.LegacyLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Lists, creates, renames, updates and prunes the containers of one node. */
public final class ContainerBackend {
  /** Longer than any run, and small enough to be added to a virtual time. */
  private static final long FOREVER_NANOS = Long.MAX_VALUE / 4;

  private final Engine engine;
  private final VirtualClock clock;

  ContainerBackend(Engine engine, VirtualClock clock) {
    this.engine = engine;
    this.clock = clock;
  }

  /** The statistics of a container that are not always 0 in a simulation. */
  public record Stats(long memoryBytes, long memoryLimitBytes, int processes) {}

  /** Converts the timeout of a stop or restart; a negative one never expires. */
  public static long graceNanos(int seconds) {
    return seconds < 0 ? FOREVER_NANOS : TimeUnit.SECONDS.toNanos(seconds);
  }

  /**
   * Returns the matching containers, newest first.
   *
   * @param all whether to include stopped containers
   * @param limit if positive, the maximum number of results; implies {@code all}
   */
  public List<Container> list(ContainerFilter filter, boolean all, int limit) {
    return filter
        .select(all(), all || limit > 0, engine, this::image)
        .limit(limit > 0 ? limit : Long.MAX_VALUE)
        .toList();
  }

  /** Returns all containers, newest first, with the defaults of their images. */
  public List<Container> all() {
    return engine.containers().stream().map(this::completed).toList();
  }

  /** Finds a container by id, name or id prefix. */
  public Container find(String reference) {
    return completed(engine.lifecycle().find(reference));
  }

  private Container completed(Container container) {
    return ImageDefaults.apply(container, image(container));
  }

  /** Returns the image from which a container was created. */
  public Image image(Container container) {
    return engine
        .imageOf(container)
        .orElseGet(() ->
            new PublicImage(ImageName.of(container.task().getSpec().getContainer().getImage())));
  }

  /** Finds a container whose log is requested, and fails if its log driver keeps none. */
  public Container findLogged(String reference) {
    Container container = find(reference);
    if (!ContainerSettings.of(container).keepsLog()) {
      throw new EngineException(501, "configured logging driver does not support reading");
    }
    return container;
  }

  /** Returns the JSON of {@code docker inspect}. */
  public Map<String, Object> inspect(String reference) {
    Container container = find(reference);
    Map<String, Object> json = ContainerJson.inspected(container, image(container));
    List<String> execs = engine.execs().unfinished(container.id());
    json.put("ExecIDs", execs.isEmpty() ? null : execs);
    return json;
  }

  /**
   * Returns the names that links give to containers, such as {@code /web/db}, by container name.
   */
  public Map<String, List<String>> linkNames() {
    var names = new TreeMap<String, List<String>>();
    for (Container parent : engine.containers()) {
      for (LegacyLink link : parent.own().map(LegacyLink::of).orElse(List.of())) {
        names.computeIfAbsent(link.child(), _ -> new ArrayList<>()).add(link.path(parent));
      }
    }
    return names;
  }

  /**
   * Creates a container and returns its id.
   *
   * @param name empty to generate one
   * @param body the JSON tree of {@code POST /containers/create}
   */
  public CompletableFuture<String> create(String name, Object body) {
    ContainerPlan plan = parsed(() -> ContainerCreateJson.read(body, withoutSlash(name)));
    String reference = plan.task().getSpec().getContainer().getImage();
    if (reference.isEmpty()) {
      throw DaemonErrors.invalid("No command specified");
    }
    return engine
        .lifecycle()
        .create(
            engine
                .content()
                .image(reference)
                .map(local -> ContainerCreateJson.withImage(plan, local.image().config()))
                .orElse(plan));
  }

  /** Returns the warnings for a container that was just created. */
  public List<String> warnings(String id) {
    return engine.lifecycle().warnings(id);
  }

  public CompletableFuture<Void> rename(String reference, String name) {
    return engine.lifecycle().rename(reference, withoutSlash(name));
  }

  /**
   * Changes limits and the restart policy. Zero values and a policy without a name change nothing.
   *
   * @param body the JSON tree of {@code POST /containers/ID/update}
   */
  public CompletableFuture<Void> update(String reference, Map<?, ?> body) {
    Map<String, Object> host = parsed(() -> ContainerCreateJson.changes(body));
    return engine
        .lifecycle()
        .update(
            reference,
            Optional.ofNullable(host.get("RestartPolicy")).map(ContainerCreateJson::restart),
            host);
  }

  /**
   * Returns the statistics of a container. Without a memory limit, the machine's memory is the
   * limit.
   */
  public Stats stats(Container container) {
    if (!container.state().alive()) {
      return new Stats(0, 0, 0);
    }
    long limit = container.task().getSpec().getLimits().getMemoryBytes();
    return new Stats(
        engine.lifecycle().memoryBytes(container.id()),
        limit > 0 ? limit : engine.info().description().getResources().getMemoryBytes(),
        engine.lifecycle().processes(container.id()).size());
  }

  /** Removes the stopped containers that match, and returns their ids. */
  public CompletableFuture<List<String>> prune(Filters filters) {
    var filter = new PruneFilter(filters, clock, "label", "label!", "until");
    return engine
        .lifecycle()
        .prune(container ->
            filter.matches(ContainerJson.labels(completed(container)), container.createdAtNanos()));
  }

  private static String withoutSlash(String name) {
    return name.startsWith("/") ? name.substring(1) : name;
  }

  private static <T> T parsed(Supplier<T> parser) {
    try {
      return parser.get();
    } catch (JsonException malformed) {
      throw DaemonErrors.unclassified(malformed.getMessage());
    }
  }
}
