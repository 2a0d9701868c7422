package dev.swarmsim.simulator.container.host;

import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The standalone containers of one machine: those that belong to no swarm task. */
public final class StandaloneContainers {
  private static final int UNAVAILABLE = 503;

  private final ContainerPlatform platform;
  private final ActiveContainers active = new ActiveContainers((_, _) -> {});

  /** By id, oldest first. */
  private final Map<String, StandaloneContainer> containers = new LinkedHashMap<>();

  private final Map<String, StandaloneContainer> byName = new HashMap<>();
  private final Map<String, Integer> countByImageId = new TreeMap<>();
  private final RandomGenerator names;
  private Listener listener = Listener.NONE;
  private Runnable changed = () -> {};
  private boolean linksUsed;
  private int created;

  /** Receives the events of standalone containers. */
  public interface Listener {
    /** Ignores all events. */
    Listener NONE =
        new Listener() {
          @Override
          public void allocateEndpoints(StandaloneContainer container) {
            throw new EngineException(UNAVAILABLE, "the daemon is not running");
          }

          @Override
          public void onEvent(Container container, String action) {
            // No daemon is running.
          }

          @Override
          public void onAutoRemove(StandaloneContainer container) {
            // No daemon is running.
          }
        };

    /**
     * Allocates addresses and host ports before every start, including those by a restart policy.
     *
     * @throws EngineException if one is unavailable
     */
    void allocateEndpoints(StandaloneContainer container);

    /** Called with a Docker event action: create, kill or die. */
    void onEvent(Container container, String action);

    /** Called when a container with auto-removal has exited and must be removed. */
    void onAutoRemove(StandaloneContainer container);
  }

  public StandaloneContainers(ContainerPlatform platform) {
    this.platform = platform;
    this.names = platform.randomStream("own names");
  }

  /** Replaces the listener. */
  public void listen(Listener now) {
    listener = now;
  }

  /** Sets the callback for each change of a container's state. It outlives the daemon. */
  public void onChange(Runnable callback) {
    changed = callback;
  }

  /** Detaches the daemon's listener. */
  public void daemonGone() {
    listener = Listener.NONE;
  }

  /** Generates an unused container name. */
  public String freeName() {
    String name = ContainerNames.draw(names);
    while (byName.containsKey(name)) {
      name = ContainerNames.draw(names);
    }
    return name;
  }

  /** Creates a container without starting it. */
  public CompletableFuture<StandaloneContainer> create(ContainerPlan plan) {
    linksUsed |= plan.host().get("Links") instanceof List<?> links && !links.isEmpty();
    created++;
    var own =
        new StandaloneContainer(
            platform,
            plan,
            new String[] {"own", Integer.toString(created)},
            new Listener() {
              @Override
              public void allocateEndpoints(StandaloneContainer container) {
                listener.allocateEndpoints(container);
              }

              @Override
              public void onEvent(Container container, String action) {
                listener.onEvent(container, action);
              }

              @Override
              public void onAutoRemove(StandaloneContainer container) {
                listener.onAutoRemove(container);
              }
            });
    own.lifecycle()
        .onChange(() -> {
          active.update(own.lifecycle());
          changed.run();
        });
    return own.create(platform.command(plan.task()))
        .thenApply(_ -> {
          containers.put(own.container().id(), own);
          byName.put(own.container().name(), own);
          countImage(own, 1);
          return own;
        });
  }

  /** Returns all standalone containers, oldest first. */
  public List<StandaloneContainer> all() {
    return List.copyOf(containers.values());
  }

  /** Returns the container with this full id. */
  public Optional<StandaloneContainer> of(String id) {
    return Optional.ofNullable(containers.get(id));
  }

  /** Returns the containers that a reference may name: all, unless one has that name. */
  Stream<StandaloneContainer> candidates(String reference) {
    String name = reference.startsWith("/") ? reference.substring(1) : reference;
    return named(name).map(Stream::of).orElseGet(containers.values()::stream);
  }

  Optional<StandaloneContainer> named(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Returns the index of the containers that are starting, running or paused. */
  public ActiveContainers active() {
    return active;
  }

  /** Returns how many containers were created from each image, by image id. */
  Map<String, Integer> countByImageId() {
    return Collections.unmodifiableMap(countByImageId);
  }

  private void countImage(StandaloneContainer own, int by) {
    countByImageId.merge(
        own.lifecycle().program().image().id(), by, (a, b) -> a + b == 0 ? null : a + b);
  }

  /** Gives a container a name that is free. */
  public void rename(StandaloneContainer own, String name) {
    byName.remove(own.container().name(), own);
    own.edit(known -> known.with(known.own().orElseThrow().named(name)));
    byName.put(name, own);
  }

  /** Removes a container, even if it is running. */
  public void remove(StandaloneContainer own) {
    if (containers.remove(own.container().id(), own)) {
      byName.remove(own.container().name(), own);
      countImage(own, -1);
    }
    own.remove();
  }

  /**
   * Terminates all containers without publishing events.
   *
   * @return the number of containers that were running
   */
  public int end(int exitCode) {
    int ran = (int) all().stream().filter(own -> own.container().state().alive()).count();
    all().forEach(own -> own.end(exitCode));
    return ran;
  }

  /** Applies the restart policies and auto-removal after the daemon has started. */
  public void engineStarted() {
    for (StandaloneContainer own : all()) {
      boolean stopped = !own.container().state().alive();
      if (stopped && own.container().startedAtNanos() > 0 && own.startsWithDaemon()) {
        var _ = own.start();
      } else if (stopped
          && own.container().startedAtNanos() > 0
          && own.container().own().orElseThrow().autoRemove()) {
        listener.onAutoRemove(own);
      }
    }
  }

  /** Removes all containers when the machine is replaced. */
  public void wipe() {
    all().forEach(this::remove);
  }

  /** Returns whether any container was ever created with a link, so that a removal must look. */
  public boolean linksUsed() {
    return linksUsed;
  }
}
