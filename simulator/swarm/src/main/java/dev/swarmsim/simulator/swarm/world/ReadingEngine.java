package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.scheduler.control.ControlApi;
import dev.swarmsim.scheduler.leader.Member;
import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.scheduler.store.Transaction;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineContainers;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.engine.EngineExecs;
import dev.swarmsim.simulator.engine.EngineImages;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.engine.EngineNetworks;
import dev.swarmsim.simulator.engine.EngineVolumes;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.engine.SwarmInit;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.node.Machines;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A manager's Engine that reads its own store, immediately and without a message. It supports only
 * the commands that list and inspect swarm objects.
 */
public final class ReadingEngine implements Engine, Transactor {
  private final Machines machines;
  private final Engine engine;
  private final Manager manager;

  private ReadingEngine(Machines machines, Engine engine, Manager manager) {
    this.machines = machines;
    this.engine = engine;
    this.manager = manager;
  }

  /** Returns the leader's reading Engine; empty if there is no leader. */
  public static Optional<Engine> ofLeader(SimWorld world) {
    return world
        .leader()
        .flatMap(world::daemon)
        .flatMap(daemon ->
            daemon
                .manager()
                .map(manager -> new ReadingEngine(world.machines(), daemon.engine(), manager)));
  }

  private List<Member> members() {
    return manager.members().stream()
        .map(one ->
            new Member(
                one.raftId(),
                one.nodeId(),
                machines.asAdvertised(one.address()),
                one.leader(),
                one.reachable()))
        .toList();
  }

  private static UnsupportedOperationException unsupported() {
    return new UnsupportedOperationException("a goal reads only the objects of the swarm");
  }

  @Override
  public EngineContainers lifecycle() {
    throw unsupported();
  }

  @Override
  public CompletableFuture<ControlReply> control(ControlRequest request) {
    var result = new CompletableFuture<ControlReply>();
    // Any seed will do: only a write draws random numbers.
    new ControlApi(this, this::members, new SplittableRandom(0))
        .handle(
            request,
            reply -> {
              if (reply.hasError()) {
                result.completeExceptionally(EngineErrors.control(reply.getError()));
              } else {
                result.complete(reply);
              }
            });
    return result;
  }

  @Override
  public StoreView view() {
    return manager.store();
  }

  @Override
  public String hostname() {
    return engine.hostname();
  }

  @Override
  public EngineInfo info() {
    return engine.info();
  }

  @Override
  public long clockOffsetNanos() {
    return engine.clockOffsetNanos();
  }

  @Override
  public void submit(String name, Consumer<Transaction> body) {
    throw unsupported();
  }

  @Override
  public void submit(String name, Consumer<Transaction> body, Consumer<Transactor.Outcome> done) {
    throw unsupported();
  }

  @Override
  public CompletableFuture<String> swarmInit(SwarmInit request) {
    throw unsupported();
  }

  @Override
  public CompletableFuture<NodeSpec.Role> swarmJoin(SwarmJoin request) {
    throw unsupported();
  }

  @Override
  public CompletableFuture<Void> swarmUnlock(String key) {
    throw unsupported();
  }

  @Override
  public CompletableFuture<Void> swarmLeave(boolean force) {
    throw unsupported();
  }

  @Override
  public List<Container> containers() {
    throw unsupported();
  }

  @Override
  public CompletableFuture<Void> kill(String container) {
    throw unsupported();
  }

  @Override
  public List<EngineEvent> events() {
    throw unsupported();
  }

  @Override
  public Runnable listen(Consumer<EngineEvent> listener) {
    throw unsupported();
  }

  @Override
  public int listeners() {
    throw unsupported();
  }

  @Override
  public EngineNetworks networks() {
    return engine.networks();
  }

  @Override
  public EngineExecs execs() {
    throw unsupported();
  }

  @Override
  public EngineImages images() {
    throw unsupported();
  }

  @Override
  public EngineVolumes volumes() {
    throw unsupported();
  }

  @Override
  public List<LogLine> logs(String containerId) {
    throw unsupported();
  }

  @Override
  public List<LogLine> taskLogs(Task task) {
    throw unsupported();
  }
}
