package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.history.ClientOperation;
import dev.swarmsim.simulator.world.SimWorld;
import dev.swarmsim.simulator.world.WorldObserver;
import dev.swarmsim.simulator.world.WorldObserver.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Dispatches a world's events to its observers in order of registration. The log consumer receives
 * each line last.
 */
public final class Observers implements WorldObserver, RunEvents {
  private final SimWorld world;

  private final List<Observer> all = new ArrayList<>();
  private final Observer broadcast = new ObserverList(all);
  private final List<Observer> ofDeliveries = new ArrayList<>();
  private final List<Observer> ofMachines = new ArrayList<>();

  /** Creates a registry that receives the events of a world. */
  public Observers(SimWorld world) {
    this.world = world;
    world.observedBy(this);
  }

  /**
   * Creates a registry with a consumer of the log.
   *
   * @deprecated add an observer for the log
   */
  @Deprecated
  public Observers(SimWorld world, Consumer<StoryLine> log) {
    this(world);
    add(new LogObserver(StoryLine.adapt(log)));
  }

  public void add(Observer observer) {
    if (observer.onlyRecords()) {
      world.trace().listen(observer::recorded);
      return;
    }
    if (CostlyEvent.RECORD.isReadBy(observer)) {
      world.trace().listen(observer::recorded);
    }
    if (CostlyEvent.DELIVERY.isReadBy(observer)) {
      ofDeliveries.add(observer);
    }
    if (CostlyEvent.WORLD_CHANGE.isReadBy(observer)) {
      ofMachines.add(observer);
    }
    all.add(observer);
    observer.attached(new StageLook(world, 0));
  }

  void add(SwarmObserver observer) {
    add(Observer.of(observer));
  }

  /** Returns one observer that passes events to all of them. */
  public Observer broadcast() {
    return broadcast;
  }

  @Override
  public void started(MemberStart start) {
    broadcast.started(start);
  }

  @Override
  public void stepped(MemberStep step) {
    broadcast.stepped(step);
  }

  @Override
  public void committed(StoreCommit commit) {
    broadcast.committed(commit);
  }

  @Override
  public void controlled(ControlCall call) {
    broadcast.controlled(call);
  }

  @Override
  public void delivered(long timeNanos, String from, String to) {
    for (int i = 0; i < ofDeliveries.size(); i++) {
      ofDeliveries.get(i).delivered(timeNanos, from, to);
    }
  }

  @Override
  public void logged(long timeNanos, Topic topic, String node, String text) {
    var kind =
        switch (topic) {
          case FAULT -> RunLogLine.Kind.FAULT;
          case RAFT -> RunLogLine.Kind.RAFT;
          case NODE -> RunLogLine.Kind.NODE;
          case TASK -> RunLogLine.Kind.TASK;
        };
    log(new RunLogLine(timeNanos, kind, node, text));
  }

  @Override
  public void machinesChanged() {
    if (!ofMachines.isEmpty()) {
      WorldChange change = Views.machines(world);
      ofMachines.forEach(observer -> observer.worldChanged(change));
    }
  }

  @Override
  public void faultEnded(long timeNanos, String id, String effect) {
    var fault = new FaultEnded(timeNanos, id, effect);
    broadcast.faultEnded(fault);
  }

  /** Logs a line for a scenario step at the current time. */
  void log(RunLogLine.Kind kind, String node, String text) {
    log(new RunLogLine(world.nowNanos(), kind, node, text));
  }

  @Override
  public void log(RunLogLine line) {
    all.forEach(observer -> observer.logged(line));
  }

  /**
   * Adds a line to the run's log.
   *
   * @deprecated pass a {@link RunLogLine}
   */
  @Deprecated
  public void log(StoryLine line) {
    log(line.toRunLogLine());
  }

  void clientEnded(ClientOperation operation) {
    broadcast.clientEnded(operation);
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    broadcast.faultBegan(fault);
  }

  @Override
  public void faultInjected(FaultInjected fault) {
    broadcast.faultInjected(fault);
  }

  @Override
  public void dockerEnded(DockerEnd end) {
    broadcast.dockerEnded(end);
  }

  void fileRead(String path, String text) {
    broadcast.fileRead(path, text);
  }
}
