package dev.swarmsim.simulator.world.daemon;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineContainers;
import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.engine.EngineExecs;
import dev.swarmsim.simulator.engine.EngineImages;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.engine.EngineLostException;
import dev.swarmsim.simulator.engine.EngineNetworks;
import dev.swarmsim.simulator.engine.EngineVolumes;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.engine.Refusals;
import dev.swarmsim.simulator.engine.SwarmInit;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.host.HostContainer;
import dev.swarmsim.simulator.world.engine.EngineHost;
import dev.swarmsim.simulator.world.engine.EventLog;
import dev.swarmsim.simulator.world.engine.NodeContainers;
import dev.swarmsim.simulator.world.engine.NodeExecs;
import dev.swarmsim.simulator.world.engine.NodeImages;
import dev.swarmsim.simulator.world.engine.NodeNetworks;
import dev.swarmsim.simulator.world.engine.NodeVolumes;
import dev.swarmsim.simulator.world.engine.OperationQueue;
import dev.swarmsim.simulator.world.manager.Manager;
import dev.swarmsim.simulator.world.node.Environment;
import dev.swarmsim.simulator.world.node.Machine;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A daemon's Engine: decides what this node may answer, and asks the part that knows. */
final class NodeEngine implements Engine {
  private final Daemon daemon;

  private final NodeNetworks networks;
  private final NodeContainers life;
  private final NodeExecs execs;
  private final NodeImages images;
  private final NodeVolumes volumes;
  private final OperationQueue turns;
  private final EventLog events;

  NodeEngine(Daemon daemon, EngineHost host) {
    this.events = host.events();
    this.daemon = daemon;
    this.turns = new OperationQueue(host);
    this.networks = new NodeNetworks(host, this::control);
    this.volumes = new NodeVolumes(host);
    this.images = new NodeImages(host, turns);
    this.life = new NodeContainers(host, networks, volumes, turns);
    this.execs = new NodeExecs(host, turns);
  }

  /** The daemon has started. */
  void started() {
    life.started();
  }

  @Override
  public EngineContainers life() {
    return life;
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
  public EngineVolumes volumes() {
    return volumes;
  }

  @Override
  public EngineNetworks networks() {
    return networks;
  }

  /** The daemon ends: whoever waits for an answer will get none. */
  void gone() {
    turns.close();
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
    if (turns.isClosed()) {
      // What the machine holds by now says nothing of an Engine that is no more.
      return CompletableFuture.failedFuture(new EngineLostException(hostname()));
    }
    if (daemon.machine().saved().isEmpty()) {
      return CompletableFuture.failedFuture(Refusals.notInSwarm());
    }
    if (daemon.membership().isLocked()) {
      return CompletableFuture.failedFuture(Refusals.locked());
    }
    if (!daemon.isManager()) {
      return CompletableFuture.failedFuture(Refusals.worker());
    }
    if (daemon.manager().isEmpty()) {
      return CompletableFuture.failedFuture(
          daemon.membership().isJoiningRaft()
              ? Refusals.managerBeingPrepared()
              : Refusals.worker());
    }
    if (daemon.manager().get().wasRemoved()) {
      return CompletableFuture.failedFuture(Refusals.managerStopped());
    }
    CompletableFuture<ControlReply> done =
        turns.submitAsync(() -> daemon.gateway().submit(request));
    tell(request, done);
    return done;
  }

  /** What this Engine answers is a promise of its group, which others watch over. */
  private void tell(ControlRequest request, CompletableFuture<ControlReply> done) {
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
              } catch (RuntimeException mistake) {
                world.fail(mistake);
              }
            });
  }

  @Override
  public CompletableFuture<String> swarmInit(SwarmInit request) {
    return turns.submitAsync(() -> daemon.membership().init(request));
  }

  @Override
  public CompletableFuture<NodeSpec.Role> swarmJoin(SwarmJoin request) {
    return turns.submitAsync(() -> daemon.membership().join(request));
  }

  @Override
  public CompletableFuture<Void> swarmUnlock(String key) {
    return turns.submitAsync(() -> daemon.membership().unlock(key));
  }

  @Override
  public CompletableFuture<Void> swarmLeave(boolean force) {
    return turns.submitAsync(() -> daemon.membership().leave(force));
  }

  @Override
  public List<Container> containers() {
    return daemon.machine().containers().all();
  }

  @Override
  public CompletableFuture<Void> kill(String wanted) {
    return life.kill(wanted, "");
  }

  @Override
  public List<LogLine> logs(String containerId) {
    return logs(daemon.machine(), containerId);
  }

  private static List<LogLine> logs(Machine machine, String containerId) {
    return machine.containers().withId(containerId).map(HostContainer::logs).orElse(List.of());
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
  public List<LogLine> taskLogs(Task task) {
    Environment world = daemon.world();
    for (Machine machine : world.machines().all()) {
      boolean here =
          machine.saved().filter(known -> known.nodeId().equals(task.getNodeId())).isPresent();
      if (here && machine.up() && world.gossip().connected(daemon.machine(), machine)) {
        return machine
            .containers()
            .tasks()
            .of(task.getId())
            .map(container -> logs(machine, container.id()))
            .orElse(List.of());
      }
    }
    return List.of();
  }
}
