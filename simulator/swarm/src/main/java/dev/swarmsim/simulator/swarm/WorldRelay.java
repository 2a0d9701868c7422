package dev.swarmsim.simulator.swarm;

import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.cluster.ClusterEvents;
import dev.swarmsim.simulator.swarm.world.WorldObserver;
import java.util.ArrayList;
import java.util.List;

/** Passes the events of a world to the observers of any cluster, and to those of a swarm. */
final class WorldRelay implements WorldObserver {
  private final ClusterEvents events;
  private final List<SwarmObserver> observers = new ArrayList<>();

  WorldRelay(ClusterEvents events) {
    this.events = events;
  }

  void add(SwarmObserver observer) {
    observers.add(observer);
  }

  @Override
  public void started(MemberStart start) {
    observers.forEach(observer -> observer.started(start));
    events.started(start.group(), start.member(), start.withoutGroup());
  }

  @Override
  public void stepped(MemberStep step) {
    for (int i = 0; i < observers.size(); i++) {
      observers.get(i).stepped(step);
    }
    if (events.isObserved()) {
      events.stepped(step.group(), step.withoutGroup());
    }
  }

  @Override
  public void committed(StoreCommit commit) {
    observers.forEach(observer -> observer.committed(commit));
    events.committed(commit.timeNanos(), commit.node(), commit.index());
  }

  @Override
  public void controlled(ControlCall call) {
    observers.forEach(observer -> observer.controlled(call));
  }

  @Override
  public void logged(long timeNanos, Topic topic, String node, String text) {
    switch (topic) {
      case RAFT -> events.log(new RunLogLine(timeNanos, RunLogLine.Kind.RAFT, node, text));
      case NODE -> events.log(new RunLogLine(timeNanos, RunLogLine.Kind.NODE, node, text));
      case TASK -> events.log(new RunLogLine(timeNanos, RunLogLine.Kind.TASK, node, text));
      case FAULT -> {
        // The events receive these lines from the machines.
      }
    }
  }

  @Override
  public void machinesChanged() {
    events.machinesChanged();
  }
}
