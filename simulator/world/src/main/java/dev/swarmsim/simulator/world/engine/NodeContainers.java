package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.simulator.engine.ChangedFile;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.ContainerRefusals;
import dev.swarmsim.simulator.engine.EngineContainers;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.Refusals;
import dev.swarmsim.simulator.engine.Typing;
import dev.swarmsim.simulator.host.ContainerRuntime;
import dev.swarmsim.simulator.host.HostContainer;
import dev.swarmsim.simulator.host.Signal;
import dev.swarmsim.simulator.host.StandaloneContainer;
import dev.swarmsim.simulator.host.StandaloneContainers;
import dev.swarmsim.simulator.host.TaskContainer;
import dev.swarmsim.simulator.host.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** What a daemon does with single containers: those of its own, and tasks' by hand. */
public final class NodeContainers implements EngineContainers {
  private static final String NAME = "[a-zA-Z0-9][a-zA-Z0-9_.-]+";

  private final EngineHost host;
  private final ContainerEndpoints endpoints;
  private final StandaloneContainerEvents events;
  private final ContainerRemoval removal;
  private final OperationQueue turns;

  public NodeContainers(
      EngineHost host, NodeNetworks networks, NodeVolumes volumes, OperationQueue turns) {
    this.host = host;
    this.endpoints = new ContainerEndpoints(host, networks, volumes);
    this.events = new StandaloneContainerEvents(host);
    this.removal = new ContainerRemoval(host.containers(), events);
    this.turns = turns;
  }

  /** The daemon has started: it hears of its containers, and starts those that are to be. */
  public void started() {
    own()
        .listen(
            new StandaloneContainers.Listener() {
              @Override
              public void onEvent(Container container, String action) {
                events.tell(container, action, Map.of());
              }

              @Override
              public void onAutoRemove(StandaloneContainer container) {
                removal.removeOwn(container, true);
              }
            });
    own().engineStarted();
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

  /** That of a container; a task's has its life with the swarm's agent, and is refused. */
  private StandaloneContainer own(String reference, String what) {
    return switch (containers().find(reference)) {
      case StandaloneContainer own -> own;
      case TaskContainer ofTask -> throw ContainerRefusals.belongsToTask(ofTask.container(), what);
    };
  }

  // ---- Coming

  @Override
  public CompletableFuture<String> create(ContainerPlan plan) {
    return turns.submitAsync(
        () -> {
          ContainerPlan named = plan.name().isEmpty() ? plan.named(own().freeName()) : plan;
          checkName(named.name());
          checkImage(named.task().getSpec().getContainer().getImage());
          return endpoints
              .planned(named)
              .thenCompose(own()::create)
              .thenApply(made -> made.container().id());
        });
  }

  private void checkName(String name) {
    if (!name.matches(NAME)) {
      throw ContainerRefusals.badName(name);
    }
    for (Container other : containers().all()) {
      if (other.name().equals(name)) {
        throw ContainerRefusals.nameTaken(name, other.id());
      }
    }
  }

  private void checkImage(String image) {
    if (containers().images().find(image, host.nowNanos()).isEmpty()) {
      throw ContainerRefusals.noSuchImage(ImageName.of(image).tagged());
    }
  }

  @Override
  public CompletableFuture<Boolean> start(String reference) {
    return turns.submitAsync(
        () -> {
          StandaloneContainer container = own(reference, "start");
          return switch (container.container().state()) {
            case RUNNING -> CompletableFuture.completedFuture(false);
            case PAUSED -> CompletableFuture.failedFuture(ContainerRefusals.startsPaused());
            case CREATED, RESTARTING, EXITED -> started(container);
          };
        });
  }

  private CompletableFuture<Boolean> started(StandaloneContainer container) {
    endpoints.take(container);
    return container.start().thenApply(done -> true);
  }

  // ---- Going

  @Override
  public CompletableFuture<Boolean> stop(String reference, OptionalLong graceNanos) {
    return turns.submitAsync(
        () -> {
          HostContainer found = containers().find(reference);
          Container before = found.container();
          if (!before.state().alive() && before.state() != Container.State.RESTARTING) {
            return CompletableFuture.completedFuture(false);
          }
          long grace =
              graceNanos.orElse(
                  Defaults.stopGracePeriodNanos(before.task().getSpec().getContainer()));
          events.tell(before, "kill", Map.of("signal", "15"));
          return found
              .stop(grace)
              .thenApply(
                  code -> {
                    events.tell(before, "stop", Map.of());
                    return true;
                  });
        });
  }

  @Override
  public CompletableFuture<Void> restart(String reference, OptionalLong graceNanos) {
    StandaloneContainer container;
    try {
      container = own(reference, "restart");
    } catch (EngineException refused) {
      return CompletableFuture.failedFuture(refused);
    }
    String id = container.container().id();
    return stop(id, graceNanos)
        .thenCompose(stopped -> start(id))
        .thenAccept(done -> events.tell(container.container(), "restart", Map.of()));
  }

  @Override
  public CompletableFuture<Void> kill(String reference, String signal) {
    return turns.submit(
        () -> {
          Signal sent = Signal.of(signal).orElseThrow(() -> ContainerRefusals.badSignal(signal));
          HostContainer found = containers().find(reference);
          if (!found.container().state().alive()) {
            throw Refusals.notRunning(reference);
          }
          events.tell(found.container(), "kill", Map.of("signal", Integer.toString(sent.number())));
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
        // Its process does not mind.
      }
    }
  }

  @Override
  public CompletableFuture<Void> pause(String reference, boolean still) {
    return turns.submit(
        () -> {
          HostContainer found = containers().find(reference);
          Container before = found.container();
          if (!before.state().alive()) {
            throw ContainerRefusals.notRunning(before);
          }
          if (still == (before.state() == Container.State.PAUSED)) {
            throw ContainerRefusals.pausedAlready(before, still);
          }
          found.lifecycle().pause(still);
          events.tell(before, still ? "pause" : "unpause", Map.of());
          return null;
        });
  }

  @Override
  public CompletableFuture<Void> remove(String reference, boolean force, boolean volumes) {
    return turns.submit(
        () -> {
          removal.remove(containers().find(reference), force, volumes);
          return null;
        });
  }

  @Override
  public CompletableFuture<List<String>> prune(Predicate<Container> chosen) {
    return turns.submit(() -> removal.prune(chosen));
  }

  @Override
  public CompletableFuture<Integer> end(String reference, Until until) {
    return turns.submitAsync(
        () -> {
          HostContainer found = containers().find(reference);
          Container now = found.container();
          return switch (until) {
            case NOT_RUNNING -> now.state().alive() ? found.lifecycle().nextEnd() : exitCode(now);
            case NEXT_EXIT -> found.lifecycle().nextEnd();
            case REMOVED -> {
              CompletableFuture<Integer> code =
                  now.state() == Container.State.EXITED
                      ? exitCode(now)
                      : found.lifecycle().nextEnd();
              yield found instanceof StandaloneContainer own
                  ? code.thenCombine(own.removal(), (exit, gone) -> exit)
                  : code;
            }
          };
        });
  }

  private static CompletableFuture<Integer> exitCode(Container ended) {
    return CompletableFuture.completedFuture(ended.exitCode());
  }

  @Override
  public Typing attach(String reference, ExecReader reader) {
    HostContainer found = containers().find(reference);
    boolean terminal = found.container().task().getSpec().getContainer().getTty();
    return new Terminal(
        found.lifecycle().attach(terminal ? Terminal.output(reader) : reader), terminal, reader);
  }

  @Override
  public List<ChangedFile> changedFiles(String reference) {
    return containers().find(reference).lifecycle().changedFiles();
  }

  // ---- Changing

  @Override
  public CompletableFuture<Void> rename(String reference, String name) {
    return turns.submit(
        () -> {
          StandaloneContainer container = own(reference, "rename");
          checkName(name);
          String before = container.container().name();
          container.edit(known -> known.with(known.own().orElseThrow().named(name)));
          events.tell(container.container(), "rename", Map.of("oldName", "/" + before));
          return null;
        });
  }

  @Override
  public CompletableFuture<Void> update(
      String reference, Optional<ContainerPlan.Restart> restart, Map<String, Object> host) {
    return turns.submit(
        () -> {
          StandaloneContainer container = own(reference, "update");
          ContainerPlan plan = container.container().own().orElseThrow();
          var all = new LinkedHashMap<>(plan.host());
          all.putAll(host);
          container.edit(
              known ->
                  known.with(
                      new ContainerPlan(
                          plan.name(),
                          plan.task(),
                          plan.networks(),
                          restart.orElse(plan.restart()),
                          plan.autoRemove(),
                          plan.config(),
                          all)));
          events.tell(container.container(), "update", Map.of());
          return null;
        });
  }

  @Override
  public CompletableFuture<Void> connect(
      String network, String reference, Map<String, Object> endpoint) {
    return turns.submitAsync(() -> endpoints.connect(network, own(reference, "connect"), endpoint));
  }

  @Override
  public CompletableFuture<Void> disconnect(String network, String reference, boolean force) {
    return turns.submitAsync(() -> endpoints.disconnect(network, own(reference, "disconnect")));
  }
}
