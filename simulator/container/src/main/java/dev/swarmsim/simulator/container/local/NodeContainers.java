package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.HostContainer;
import dev.swarmsim.simulator.container.host.Signal;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.container.host.StandaloneContainers;
import dev.swarmsim.simulator.container.host.TaskContainer;
import dev.swarmsim.simulator.container.host.Terminal;
import dev.swarmsim.simulator.container.settings.CreateChecks;
import dev.swarmsim.simulator.container.settings.UpdateChecks;
import dev.swarmsim.simulator.engine.ChangedFile;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.EngineContainers;
import dev.swarmsim.simulator.engine.EngineContainers.Until;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.Typing;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.ContainerCreateJson;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The Engine's container operations, for standalone containers and those of tasks. */
public final class NodeContainers implements EngineContainers {
  private static final String NAME = "[a-zA-Z0-9][a-zA-Z0-9_.-]+";

  private final EngineHost host;
  private final ContainerEndpoints endpoints;
  private final ContainerPeers peers;
  private final NodeVolumes volumes;
  private final ContainerEventPublisher events;
  private final ContainerRemoval removal;
  private final OperationQueue operations;
  private final TaskBridge bridge;

  /** Creations in progress, by container name. */
  private final Map<String, CompletableFuture<String>> creating = new TreeMap<>();

  public NodeContainers(
      EngineHost host, NodeNetworks networks, NodeVolumes volumes, OperationQueue operations) {
    this.host = host;
    this.endpoints = new ContainerEndpoints(host, networks);
    this.peers = new ContainerPeers(host);
    this.volumes = volumes;
    this.events = new ContainerEventPublisher(host);
    this.removal = new ContainerRemoval(host.containers(), volumes, peers, events);
    this.bridge = new TaskBridge(host);
    this.operations = operations;
  }

  /** Subscribes to container events and applies restart policies after the daemon has started. */
  public void started() {
    containers().platform().listen(this::onProcessEvent);
    own()
        .listen(
            new StandaloneContainers.Listener() {
              @Override
              public void allocateEndpoints(StandaloneContainer container) {
                endpoints.take(container);
                peers.join(container);
              }

              @Override
              public void onEvent(Container container, String action) {
                events.publish(container, action, Map.of());
              }

              @Override
              public void onAutoRemove(StandaloneContainer container) {
                removal.removeStandalone(container, true);
              }
            });
    own().engineStarted();
  }

  private void onProcessEvent(Container container, String action) {
    if (action.equals("start")) {
      Container connected = container.isOwn() ? container : bridge.connect(container);
      events.publish(connected, action, Map.of());
    } else {
      events.publish(container, action, Map.of());
    }
  }

  private ContainerRuntime containers() {
    return host.containers();
  }

  private StandaloneContainers own() {
    return containers().standalone();
  }

  @Override
  public Container find(String reference) {
    return containers().find(reference).container();
  }

  @Override
  public List<String> processes(String reference) {
    return containers().find(reference).lifecycle().commands();
  }

  @Override
  public long memoryBytes(String reference) {
    return containers().find(reference).lifecycle().memoryBytes();
  }

  /** Finds a standalone container. Rejects that of a task, whose lifecycle the agent controls. */
  private StandaloneContainer own(String reference, String what) {
    return switch (containers().find(reference)) {
      case StandaloneContainer own -> own;
      case TaskContainer ofTask -> throw ContainerErrors.belongsToTask(ofTask.container(), what);
    };
  }

  // ---- Create and start

  @Override
  public CompletableFuture<String> create(ContainerPlan plan) {
    return operations.submitAsync(() -> {
      ContainerPlan named = plan.name().isEmpty() ? plan.named(own().freeName()) : plan;
      creating.values().removeIf(CompletableFuture::isDone);
      CompletableFuture<String> earlier = creating.get(named.name());
      if (earlier != null) {
        // The name is free again if the earlier creation fails.
        return earlier.handle((_, _) -> plan).thenCompose(this::create);
      }
      var checks = CreateChecks.of(named, containers().platform().plan());
      checks.beforeImage(containers().platform().files());
      ContainerPlan shared = peers.withNamespaces(named);
      checks.withImage(image(named.task().getSpec().getContainer().getImage()));
      checkName(named.name());
      CompletableFuture<String> created =
          endpoints
              .planned(completed(peers.withLinks(peers.withVolumesFrom(shared))))
              .thenCompose(own()::create)
              .thenApply(made -> made.container().id());
      creating.put(named.name(), created);
      return created;
    });
  }

  /** Creates the volumes of a plan, names the anonymous ones, and sets the default host name. */
  private ContainerPlan completed(ContainerPlan plan) {
    Task.Builder task = plan.task().toBuilder();
    ContainerSpec.Builder spec = task.getSpecBuilder().getContainerBuilder();
    for (Mount.Builder mount : spec.getMountsBuilderList()) {
      if (mount.getType() == Mount.Type.VOLUME) {
        Mount.VolumeOptions options = mount.getVolume();
        VolumeInfo volume =
            volumes.create(
                mount.getSource(),
                options.getDriver().getName(),
                options.getLabelsMap(),
                options.getDriver().getOptionsMap());
        mount.setSource(volume.name());
      }
    }
    if (spec.getHostname().isEmpty() && "host".equals(plan.host().get("NetworkMode"))) {
      spec.setHostname(host.hostname());
    }
    return plan.with(task.build());
  }

  @Override
  public List<String> warnings(String reference) {
    HostContainer found = containers().find(reference);
    return Stream.concat(
            CreateChecks.warnings(ContainerSettings.of(found.container())).stream(),
            found.lifecycle().warning().stream())
        .toList();
  }

  private void checkName(String name) {
    if (!name.matches(NAME)) {
      throw ContainerErrors.badName(name);
    }
    Optional<Container> holder = containers().named(name);
    if (holder.isPresent()) {
      throw ContainerErrors.nameTaken(name, holder.get().id());
    }
  }

  private Image image(String reference) {
    return containers()
        .images()
        .find(reference, host.nowNanos())
        .orElseThrow(() -> ContainerErrors.noSuchImage(ImageName.of(reference).pinnedOrTagged()))
        .image();
  }

  @Override
  public CompletableFuture<Boolean> start(String reference) {
    return operations.submitAsync(() -> {
      StandaloneContainer container = own(reference, "start");
      return switch (container.container().state()) {
        case RUNNING -> CompletableFuture.completedFuture(false);
        case PAUSED -> CompletableFuture.failedFuture(ContainerErrors.startsPaused());
        case CREATED, RESTARTING, EXITED ->
            endpoints.refresh(container).thenCompose(_ -> container.start()).thenApply(_ -> true);
      };
    });
  }

  // ---- Stop and remove

  @Override
  public CompletableFuture<Boolean> stop(String reference, OptionalLong graceNanos) {
    return operations.submitAsync(() -> {
      HostContainer found = containers().find(reference);
      Container before = found.container();
      if (!before.state().alive() && before.state() != Container.State.RESTARTING) {
        return CompletableFuture.completedFuture(false);
      }
      long grace =
          graceNanos.orElse(Defaults.stopGracePeriodNanos(before.task().getSpec().getContainer()));
      events.publish(before, "kill", Map.of("signal", Signal.stopping(found.lifecycle())));
      return found
          .stop(grace)
          .thenApply(_ -> {
            events.publish(before, "stop", Map.of());
            return true;
          });
    });
  }

  @Override
  public CompletableFuture<Void> restart(String reference, OptionalLong graceNanos) {
    StandaloneContainer container;
    try {
      container = own(reference, "restart");
    } catch (EngineException rejected) {
      return CompletableFuture.failedFuture(rejected);
    }
    String id = container.container().id();
    return stop(id, graceNanos)
        .thenCompose(_ -> start(id))
        .thenAccept(_ -> events.publish(container.container(), "restart", Map.of()));
  }

  @Override
  public CompletableFuture<Void> kill(String reference, String signal) {
    return operations.submit(() -> {
      Signal sent = Signal.of(signal).orElseThrow(() -> ContainerErrors.badSignal(signal));
      HostContainer found;
      try {
        found = containers().find(reference);
      } catch (EngineException missing) {
        throw new EngineException(
            missing.status(), "Cannot kill container: " + reference + ": " + missing.getMessage());
      }
      if (!found.container().state().alive()) {
        throw EngineErrors.notRunning(reference);
      }
      events.publish(found.container(), "kill", Map.of("signal", Integer.toString(sent.number())));
      send(found, sent);
      return null;
    });
  }

  private static void send(HostContainer container, Signal signal) {
    switch (signal.meaning()) {
      case KILL -> container.kill();
      case END -> container.lifecycle().stopByUser(Long.MAX_VALUE);
      case PAUSE -> container.lifecycle().hang(true);
      case RESUME -> container.lifecycle().hang(false);
      case NOTHING -> {
        // The process ignores the signal.
      }
    }
  }

  @Override
  public CompletableFuture<Void> pause(String reference, boolean paused) {
    return operations.submit(() -> {
      HostContainer found = containers().find(reference);
      Container before = found.container();
      if (!before.state().alive()) {
        throw ContainerErrors.notRunning(before);
      }
      if (paused == (before.state() == Container.State.PAUSED)) {
        throw ContainerErrors.pausedAlready(before, paused);
      }
      found.lifecycle().pause(paused);
      events.publish(before, paused ? "pause" : "unpause", Map.of());
      return null;
    });
  }

  @Override
  public CompletableFuture<Void> remove(String reference, boolean force, boolean volumes) {
    return operations.submit(() -> {
      removal.remove(containers().find(reference), force, volumes);
      return null;
    });
  }

  @Override
  public CompletableFuture<Void> unlink(String name) {
    return operations.submit(() -> {
      peers.unlink(name);
      return null;
    });
  }

  @Override
  public CompletableFuture<List<String>> prune(Predicate<Container> filter) {
    return operations.submit(() -> removal.prune(filter));
  }

  @Override
  public CompletableFuture<Integer> end(String reference, Until until) {
    return operations.submitAsync(() -> {
      HostContainer found = containers().find(reference);
      Container now = found.container();
      return switch (until) {
        case NOT_RUNNING -> now.state().alive() ? found.lifecycle().nextEnd() : exitCode(now);
        case NEXT_EXIT -> found.lifecycle().nextEnd();
        case REMOVED -> {
          if (found instanceof StandaloneContainer own) {
            yield own.removal().thenApply(_ -> own.container().exitCode());
          }
          yield now.state() == Container.State.EXITED ? exitCode(now) : found.lifecycle().nextEnd();
        }
      };
    });
  }

  private static CompletableFuture<Integer> exitCode(Container ended) {
    return CompletableFuture.completedFuture(ended.exitCode());
  }

  @Override
  public void reportAttach(String reference) {
    events.publish(containers().find(reference).container(), "attach", Map.of());
  }

  @Override
  public Typing attach(String reference, ExecReader reader) {
    HostContainer found = containers().find(reference);
    reportAttach(reference);
    boolean terminal = found.container().task().getSpec().getContainer().getTty();
    return new Terminal(
        found.lifecycle().attach(terminal ? Terminal.output(reader) : reader), terminal, reader);
  }

  @Override
  public List<ChangedFile> changedFiles(String reference) {
    return containers().find(reference).lifecycle().changedFiles();
  }

  @Override
  public long writtenBytes(String reference) {
    return containers().find(reference).lifecycle().writtenBytes();
  }

  // ---- Update

  @Override
  public CompletableFuture<Void> rename(String reference, String name) {
    return operations.submit(() -> {
      StandaloneContainer container = own(reference, "rename");
      String before = container.container().name();
      if (name.equals(before)) {
        throw new EngineException(
            400, "Renaming a container with the same name as its current name");
      }
      try {
        if (!name.matches(NAME)) {
          throw ContainerErrors.badName("/" + name);
        }
        checkName(name);
      } catch (EngineException invalid) {
        throw new EngineException(
            invalid.status(), "Error when allocating new name: " + invalid.getMessage());
      }
      own().rename(container, name);
      peers.relink(before, Optional.of(name));
      events.publish(container.container(), "rename", Map.of("oldName", "/" + before));
      return null;
    });
  }

  @Override
  public CompletableFuture<Void> update(
      String reference, Optional<ContainerPlan.Restart> restart, Map<String, Object> changes) {
    return operations.submit(() -> {
      StandaloneContainer container = own(reference, "update");
      Container before = container.container();
      UpdateChecks.run(new JsonView(changes), before, containers().platform().plan());
      ContainerPlan plan = before.own().orElseThrow();
      var all = new LinkedHashMap<>(plan.host());
      all.put("MemorySwap", ContainerSettings.swapBytes(new JsonView(all)));
      all.putAll(changes);
      Task.Builder task = before.task().toBuilder();
      task.getSpecBuilder()
          .getLimitsBuilder()
          .setMemoryBytes(new JsonView(all).number("Memory"))
          .setNanoCpus(new JsonView(all).number("NanoCpus"));
      container.edit(
          known -> known.with(plan.with(restart.orElse(plan.restart()), all)).with(task.build()));
      container.lifecycle().rescheduleExit();
      events.publish(container.container(), "update", Map.of());
      return null;
    });
  }

  @Override
  public CompletableFuture<Void> connect(
      String network, String reference, Map<String, Object> endpoint) {
    return operations.submitAsync(() ->
        endpoints.connect(
            network, own(reference, "connect"), ContainerCreateJson.endpoint(endpoint)));
  }

  @Override
  public CompletableFuture<Void> disconnect(String network, String reference, boolean force) {
    return operations.submitAsync(
        () -> endpoints.disconnect(network, own(reference, "disconnect"), force));
  }
}
