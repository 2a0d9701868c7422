package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.cluster.CostlyEvent;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.world.SimWorld;
import dev.swarmsim.simulator.world.SwarmView;
import dev.swarmsim.simulator.world.WorldObserver;
import dev.swarmsim.simulator.world.WorldObserver.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Dispatches the events of a deprecated {@code World} to its observers, in order of registration.
 */
public final class Observers implements WorldObserver {
  private final SimWorld world;

  private final List<Observer> all = new ArrayList<>();
  private final Observer broadcast = new ObserverList(all);
  private final List<Observer> ofDeliveries = new ArrayList<>();
  private final List<Observer> ofMachines = new ArrayList<>();
  private Optional<SimStage> stage = Optional.empty();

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
    add(RunOptions.logObserver(StoryLine.adapt(log)));
  }

  /** Lets the stage that drives the world dispatch its events from now on. */
  void drivenBy(SimStage driver) {
    stage = Optional.of(driver);
  }

  public void add(Observer observer) {
    if (stage.isPresent()) {
      all.add(observer);
      stage.get().watchedBy(new ReleasedObserver(observer));
      return;
    } else if (observer.onlyRecords()) {
      world.trace().listen(observer::recorded);
      return;
    }
    if (CostlyEvent.RECORD.isOverriddenBy(observer.getClass())) {
      world.trace().listen(observer::recorded);
    }
    if (CostlyEvent.DELIVERY.isOverriddenBy(observer.getClass())) {
      ofDeliveries.add(observer);
    }
    if (CostlyEvent.WORLD_CHANGE.isOverriddenBy(observer.getClass())) {
      ofMachines.add(observer);
    }
    all.add(observer);
    observer.attached(new StageLook(world, 0));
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
      WorldChange change = new SwarmView(world).machines();
      ofMachines.forEach(observer -> observer.worldChanged(change));
    }
  }

  @Override
  public void faultEnded(long timeNanos, String id, String effect) {
    var fault = new FaultEnded(timeNanos, id, effect);
    broadcast.faultEnded(fault);
  }

  public void log(RunLogLine line) {
    stage.ifPresentOrElse(
        driver -> driver.cluster().setup().events().log(line),
        () -> all.forEach(observer -> observer.logged(line)));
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

  public void faultBegan(FaultBegan fault) {
    broadcast.faultBegan(fault);
  }

  public void dockerEnded(DockerEnd end) {
    broadcast.dockerEnded(end);
  }
}
