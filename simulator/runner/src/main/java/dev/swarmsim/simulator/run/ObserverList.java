package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.history.ClientOperation;
import java.util.List;

/** Passes every event to several observers, in the order of their list. */
public class ObserverList implements Observer {
  private final List<Observer> all;

  /** Uses the list itself, so observers that are added later receive events too. */
  protected ObserverList(List<Observer> all) {
    this.all = all;
  }

  @Override
  public void attached(StageLook look) {
    all.forEach(observer -> observer.attached(look));
  }

  @Override
  public void recorded(
      long number, long timeNanos, String node, String what, long detail, long hash) {
    for (Observer observer : all) {
      observer.recorded(number, timeNanos, node, what, detail, hash);
    }
  }

  @Override
  public void started(MemberStart start) {
    all.forEach(observer -> observer.started(start));
  }

  @Override
  public void stepped(MemberStep step) {
    for (int i = 0; i < all.size(); i++) {
      all.get(i).stepped(step);
    }
  }

  @Override
  public void committed(StoreCommit commit) {
    all.forEach(observer -> observer.committed(commit));
  }

  @Override
  public void controlled(ControlCall call) {
    all.forEach(observer -> observer.controlled(call));
  }

  @Override
  public void clientEnded(ClientOperation operation) {
    all.forEach(observer -> observer.clientEnded(operation));
  }

  @Override
  public void delivered(long timeNanos, String from, String to) {
    for (Observer observer : all) {
      observer.delivered(timeNanos, from, to);
    }
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    all.forEach(observer -> observer.faultBegan(fault));
  }

  @Override
  public void faultEnded(FaultEnded fault) {
    all.forEach(observer -> observer.faultEnded(fault));
  }

  @Override
  public void worldChanged(WorldChange change) {
    all.forEach(observer -> observer.worldChanged(change));
  }

  @Override
  public void dockerEnded(DockerEnd end) {
    all.forEach(observer -> observer.dockerEnded(end));
  }

  @Override
  public void fileRead(String path, String text) {
    all.forEach(observer -> observer.fileRead(path, text));
  }

  /**
   * Passes a line on. The inherited {@link #logged} calls this, so a subclass may override either.
   *
   * @deprecated call that method
   */
  @Deprecated
  @Override
  public void told(StoryLine line) {
    all.forEach(observer -> observer.logged(line.toRunLogLine()));
  }

  @Override
  public void marked(String mark) {
    all.forEach(observer -> observer.marked(mark));
  }
}
