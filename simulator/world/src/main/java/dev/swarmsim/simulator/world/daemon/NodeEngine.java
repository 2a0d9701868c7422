package dev.swarmsim.simulator.world.daemon;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineContainers;
import dev.swarmsim.simulator.engine.EngineContent;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.engine.EngineExecs;
import dev.swarmsim.simulator.engine.EngineImages;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.engine.EngineLostException;
import dev.swarmsim.simulator.engine.EngineNetworks;
import dev.swarmsim.simulator.engine.EngineRegistries;
import dev.swarmsim.simulator.engine.EngineVolumes;
import dev.swarmsim.simulator.engine.LogEntry;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.engine.SwarmInit;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.host.HostContainer;
import dev.swarmsim.simulator.image.Image;
import dev.swarmsim.simulator.json.ContainerSettings;
import dev.swarmsim.simulator.world.engine.EngineHost;
import dev.swarmsim.simulator.world.engine.EventLog;
import dev.swarmsim.simulator.world.engine.NodeContainers;
import dev.swarmsim.simulator.world.engine.NodeContent;
import dev.swarmsim.simulator.world.engine.NodeExecs;
import dev.swarmsim.simulator.world.engine.NodeImages;
import dev.swarmsim.simulator.world.engine.NodeNetworks;
import dev.swarmsim.simulator.world.engine.NodeRegistries;
import dev.swarmsim.simulator.world.engine.NodeVolumes;
import dev.swarmsim.simulator.world.engine.OperationQueue;
import dev.swarmsim.simulator.world.manager.Manager;
import dev.swarmsim.simulator.world.node.Environment;
import dev.swarmsim.simulator.world.node.Machine;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The Engine of a daemon: checks that the node may handle a request, then delegates it. */
final class NodeEngine implements Engine {
  private final Daemon daemon;

  private final NodeNetworks networks;
  private final NodeContainers containers;
  private final NodeExecs execs;
  private final NodeImages images;
  private final NodeContent content;
  private final NodeRegistries registries;
  private final NodeVolumes volumes;
  private final OperationQueue operations;
  private final EventLog events;

  NodeEngine(Daemon daemon, EngineHost host) {
    this.events = host.events();
    this.daemon = daemon;
    this.operations = new OperationQueue(host);
    this.networks = new NodeNetworks(host, this::control);
    this.volumes = new NodeVolumes(host);
    this.content = new NodeContent(host, operations);
    this.registries = new NodeRegistries(host, operations, content);
    this.images = new NodeImages(host, content, registries);
    this.containers = new NodeContainers(host, networks, volumes, operations);
    this.execs = new NodeExecs(host, operations);
  }

  /** Restores the standalone containers after the daemon has started. */
  void started() {
    containers.started();
  }

  @Override
  @SuppressWarnings("deprecation")
  public EngineContainers life() {
    return containers;
  }

  @Override
  public EngineExecs execs() {
    return execs;
  }

  @Override
  public EngineImages images() {
    return images;
  }

  @Override
  public EngineContent content() {
    return content;
  }

  @Override
  public EngineRegistries registries() {
    return registries;
  }

  @Override
  public boolean needsPush(String image) {
    return registries.needsPush(image);
  }

  @Override
  public Optional<Image> imageOf(Container container) {
    return content.imageOf(container);
  }

  @Override
  public EngineVolumes volumes() {
    return volumes;
  }

  @Override
  public EngineNetworks networks() {
    return networks;
  }

  /** Fails all pending operations because the daemon has exited. */
  void gone() {
    operations.close();
  }

  @Override
  public long clockOffsetNanos() {
    return daemon.process().wallNanos() - daemon.world().nowNanos();
  }

  @Override
  public String hostname() {
    return daemon.hostname();
  }

  @Override
  public EngineInfo info() {
    return DaemonInfo.of(daemon);
  }

  @Override
  public CompletableFuture<ControlReply> control(ControlRequest request) {
    if (operations.isClosed()) {
      // The machine's current state does not apply to an Engine that has exited.
      return CompletableFuture.failedFuture(new EngineLostException(hostname()));
    }
    if ((daemon.machine().saved().isEmpty() && daemon.membership().joiningAt().isEmpty())
        || daemon.membership().error().isPresent()) {
      return CompletableFuture.failedFuture(EngineErrors.notInSwarm());
    }
    if (daemon.membership().isLocked()) {
      return CompletableFuture.failedFuture(EngineErrors.locked());
    }
    if (!daemon.isManager()) {
      return CompletableFuture.failedFuture(EngineErrors.worker());
    }
    if (daemon.manager().isEmpty()) {
      return CompletableFuture.failedFuture(
          daemon.membership().isJoiningRaft()
              ? EngineErrors.managerBeingPrepared()
              : EngineErrors.worker());
    }
    if (daemon.manager().get().wasRemoved()) {
      return CompletableFuture.failedFuture(EngineErrors.managerStopped());
    }
    CompletableFuture<ControlReply> done =
        operations.submitAsync(() -> daemon.gateway().submit(request));
    report(request, done);
    return done;
  }

  /** Reports a control call and its result to the checks, together with its Raft group. */
  private void report(ControlRequest request, CompletableFuture<ControlReply> done) {
    Environment world = daemon.world();
    long calledNanos = world.nowNanos();
    String group = daemon.manager().map(Manager::group).orElse("");
    CompletableFuture<?> unused =
        done.whenComplete(
            (reply, failure) -> {
              boolean same = daemon.manager().map(Manager::group).orElse("").equals(group);
              try {
                world
                    .listener()
                    .controlled(
                        new ControlCall(
                            calledNanos,
                            world.nowNanos(),
                            hostname(),
                            group,
                            request,
                            Optional.ofNullable(reply),
                            Optional.ofNullable(failure)),
                        same);
              } catch (RuntimeException bug) {
                world.fail(bug);
              }
            });
  }

  @Override
  public CompletableFuture<String> swarmInit(SwarmInit request) {
    return operations.submitAsync(() -> daemon.membership().init(request));
  }

  @Override
  public CompletableFuture<NodeSpec.Role> swarmJoin(SwarmJoin request) {
    return swarmJoin(request, "");
  }

  @Override
  public CompletableFuture<NodeSpec.Role> swarmJoin(SwarmJoin request, String advertiseAddress) {
    return operations.submitAsync(() -> daemon.membership().join(request, advertiseAddress));
  }

  @Override
  public CompletableFuture<Void> swarmUnlock(String key) {
    return operations.submitAsync(() -> daemon.membership().unlock(key));
  }

  @Override
  public CompletableFuture<Void> swarmLeave(boolean force) {
    return operations.submitAsync(() -> daemon.membership().leave(force));
  }

  @Override
  public List<Container> containers() {
    return daemon.machine().containers().all();
  }

  @Override
  public CompletableFuture<Void> kill(String reference) {
    return containers.kill(reference, "");
  }

  @Override
  public List<LogLine> logs(String containerId) {
    return logs(daemon.machine(), containerId);
  }

  private static List<LogLine> logs(Machine machine, String containerId) {
    return entries(machine, containerId).stream().map(LogEntry::line).toList();
  }

  @Override
  public List<LogEntry> logEntries(String containerId) {
    return entries(daemon.machine(), containerId);
  }

  private static List<LogEntry> entries(Machine machine, String containerId) {
    return machine
        .containers()
        .withId(containerId)
        .map(HostContainer::logEntries)
        .orElse(List.of());
  }

  @Override
  public List<EngineEvent> events() {
    return events.past();
  }

  @Override
  public Runnable listen(Consumer<EngineEvent> listener) {
    return events.listen(listener);
  }

  @Override
  public int listeners() {
    return events.listeners();
  }

  @Override
  public long eventCount() {
    return events.count();
  }

  @Override
  public List<LogLine> taskLogs(Task task) {
    Environment world = daemon.world();
    for (Machine machine : world.machines().all()) {
      boolean here =
          machine.saved().filter(known -> known.nodeId().equals(task.getNodeId())).isPresent();
      if (here && machine.up() && world.gossip().attempt(daemon.machine(), machine)) {
        return machine
            .containers()
            .tasks()
            .of(task.getId())
            .filter(container -> ContainerSettings.of(container).keepsLog())
            .map(container -> logs(machine, container.id()))
            .orElse(List.of());
      }
    }
    return List.of();
  }
}
