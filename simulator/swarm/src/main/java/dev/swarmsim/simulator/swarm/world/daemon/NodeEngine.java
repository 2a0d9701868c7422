package dev.swarmsim.simulator.swarm.world.daemon;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.container.host.HostContainer;
import dev.swarmsim.simulator.container.local.EngineHost;
import dev.swarmsim.simulator.container.local.LocalEngine;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.engine.EngineLostException;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.engine.SwarmInit;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.node.Environment;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.MachineAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The Engine of a daemon: checks that the node may handle a request, then delegates it. */
final class NodeEngine extends LocalEngine {
  private final Daemon daemon;

  /** The latest init, join, unlock or leave. */
  private CompletableFuture<?> lastChange = CompletableFuture.completedFuture(null);

  NodeEngine(Daemon daemon, EngineHost host) {
    super(host);
    this.daemon = daemon;
  }

  @Override
  public long clockOffsetNanos() {
    return daemon.process().wallNanos() - daemon.world().nowNanos();
  }

  @Override
  public EngineInfo info() {
    return DaemonInfo.of(daemon);
  }

  @Override
  public CompletableFuture<ControlReply> control(ControlRequest request) {
    if (operations().isClosed()) {
      // The machine's current state does not apply to an Engine that has exited.
      return CompletableFuture.failedFuture(new EngineLostException(hostname()));
    }
    if ((daemon.machine().saved().isEmpty() && daemon.membership().joiningAt().isEmpty())
        || daemon.membership().isDetached()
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
        operations().submitAsync(() -> daemon.gateway().submit(request));
    report(request, done);
    return done;
  }

  /** Reports a control call and its result to the checks, together with its Raft group. */
  private void report(ControlRequest request, CompletableFuture<ControlReply> done) {
    Environment world = daemon.world();
    long calledNanos = world.nowNanos();
    String group = daemon.manager().map(Manager::group).orElse("");
    var _ =
        done.whenComplete((reply, failure) -> {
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
    return swarmInit(request, "");
  }

  @Override
  public CompletableFuture<String> swarmInit(SwarmInit request, String dataPathAddress) {
    return inTurn(() ->
        withDataPath(
            dataPathAddress, request.forceNewCluster(), () -> daemon.membership().init(request)));
  }

  /**
   * Checks and applies {@code --data-path-addr}, unless the request fails because the node is in a
   * swarm.
   */
  private <T> CompletableFuture<T> withDataPath(
      String address, boolean forced, Supplier<CompletableFuture<T>> enter) {
    Machine machine = daemon.machine();
    if (machine.saved().isEmpty()
        ? daemon.membership().joiningAt().isEmpty()
        : forced && machine.isManager()) {
      if (!MachineAddress.isDataPath(address)) {
        return CompletableFuture.failedFuture(EngineErrors.badDataPathAddress());
      }
      machine.ip().dataPath(address);
    }
    return enter.get();
  }

  @Override
  public CompletableFuture<NodeSpec.Role> swarmJoin(SwarmJoin request) {
    return swarmJoin(request, "");
  }

  @Override
  public CompletableFuture<NodeSpec.Role> swarmJoin(SwarmJoin request, String advertiseAddress) {
    return swarmJoin(request, advertiseAddress, "");
  }

  @Override
  public CompletableFuture<NodeSpec.Role> swarmJoin(
      SwarmJoin request, String advertiseAddress, String dataPathAddress) {
    return inTurn(() ->
        withDataPath(
            dataPathAddress, false, () -> daemon.membership().join(request, advertiseAddress)));
  }

  @Override
  public CompletableFuture<Void> swarmUnlock(String key) {
    return inTurn(() -> daemon.membership().unlock(key));
  }

  @Override
  public CompletableFuture<Void> swarmLeave(boolean force) {
    return inTurn(() -> daemon.membership().leave(force));
  }

  /** Starts a change of the membership when the one before has ended (moby's controlMutex). */
  private <T> CompletableFuture<T> inTurn(Supplier<CompletableFuture<T>> change) {
    return operations()
        .submitAsync(() -> {
          CompletableFuture<T> done =
              lastChange.isDone()
                  ? change.get()
                  : lastChange
                      .handle((_, _) -> 0L)
                      .thenCompose(daemon.process()::sleep)
                      .thenCompose(_ -> change.get());
          lastChange = done;
          return done;
        });
  }

  private static List<LogLine> logs(Machine machine, String containerId) {
    return machine.containers().withId(containerId).map(HostContainer::logs).orElse(List.of());
  }

  @Override
  public Optional<Gap> gapOfTaskLog(Task task) {
    return daemon.world().machines().all().stream()
        .flatMap(machine ->
            machine
                .containers()
                .tasks()
                .of(task.getId())
                .flatMap(container -> machine.containers().withId(container.id()))
                .stream())
        .findFirst()
        .flatMap(one -> one.lifecycle().gapOfLog());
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
