package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.FaultEnded;
import dev.swarmsim.simulator.run.FaultInjected;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.OutageComparison;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunTable;
import dev.swarmsim.simulator.run.UntestedCheck;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.history.ClientOperation;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Passes the events of a cluster to its observers, in the order in which they were added. Those of
 * the network and of faults arrive by themselves; the plug-in reports the others.
 */
public final class ClusterEvents {
  private final List<Observer> all = new ArrayList<>();
  private final List<Observer> ofDeliveries = new ArrayList<>();
  private final List<Observer> ofMachines = new ArrayList<>();
  private SimCluster cluster;

  /** Connects it to the cluster that was created with it, before any observer is added. */
  public void connect(SimCluster created) {
    cluster = created;
    created
        .infrastructure()
        .listen(
            new InfrastructureListener() {
              @Override
              public void delivered(long timeNanos, String from, String to) {
                for (int i = 0; i < ofDeliveries.size(); i++) {
                  ofDeliveries.get(i).delivered(timeNanos, from, to);
                }
              }

              @Override
              public void logged(long timeNanos, String text, boolean missed) {
                log(new RunLogLine(timeNanos, RunLogLine.Kind.FAULT, "", text));
              }

              @Override
              public void faultEnded(long timeNanos, String id, List<FaultEffect> effects) {
                var ended = new FaultEnded(timeNanos, id, FaultEffect.describe(effects));
                all.forEach(observer -> observer.faultEnded(ended));
              }
            });
  }

  /** Adds an observer for all future events. */
  public void add(Observer observer) {
    if (observer.onlyRecords() || CostlyEvent.RECORD.isOverriddenBy(observer.getClass())) {
      cluster.infrastructure().trace().listen(observer::recorded);
    }
    if (observer.onlyRecords()) {
      return;
    }
    if (CostlyEvent.DELIVERY.isOverriddenBy(observer.getClass())) {
      ofDeliveries.add(observer);
    }
    if (CostlyEvent.WORLD_CHANGE.isOverriddenBy(observer.getClass())) {
      ofMachines.add(observer);
    }
    all.add(observer);
    observer.attached(cluster);
  }

  /** Returns whether there is an observer. Without one, events need not be described. */
  public boolean isObserved() {
    return !all.isEmpty();
  }

  /** Reports that the state of a machine or link may have changed. */
  public void machinesChanged() {
    if (!ofMachines.isEmpty()) {
      WorldChange change = cluster.view().machines();
      ofMachines.forEach(observer -> observer.worldChanged(change));
    }
  }

  /** Adds a line to the log. */
  public void log(RunLogLine line) {
    all.forEach(observer -> observer.logged(line));
  }

  /** See {@link Observer#commandBegan}. */
  public Consumer<CommandClient.Result> commandBegan(String program, String node, String line) {
    Consumer<CommandClient.Result> ended = _ -> {};
    for (Observer observer : all) {
      ended = ended.andThen(observer.commandBegan(program, node, line));
    }
    return ended;
  }

  /** See {@link Observer#compared}. */
  public void compared(OutageComparison comparison) {
    all.forEach(observer -> observer.compared(comparison));
  }

  public boolean showsTables() {
    return all.stream().anyMatch(Observer::showsTables);
  }

  public void tabulated(RunTable table) {
    all.forEach(observer -> observer.tabulated(table));
  }

  /** See {@link Observer#errorAccepted}. */
  public void errorAccepted(long timeNanos, String node, boolean expected) {
    all.forEach(observer -> observer.errorAccepted(timeNanos, node, expected));
  }

  /** See {@link Observer#started}. */
  public void started(String group, MemberId member, RaftStart start) {
    all.forEach(observer -> observer.started(group, member, start));
  }

  /** See {@link Observer#stepped}. */
  public void stepped(String group, RaftStep step) {
    for (int i = 0; i < all.size(); i++) {
      all.get(i).stepped(group, step);
    }
  }

  /** See {@link Observer#committed}. */
  public void committed(long timeNanos, String node, long index) {
    for (int i = 0; i < all.size(); i++) {
      all.get(i).committed(timeNanos, node, index);
    }
  }

  /** See {@link Observer#faultBegan}. */
  public void faultBegan(FaultBegan fault) {
    all.forEach(observer -> observer.faultBegan(fault));
  }

  /** See {@link Observer#faultInjected}. */
  public void faultInjected(FaultInjected fault) {
    all.forEach(observer -> observer.faultInjected(fault));
  }

  /** See {@link Observer#commandEnded}. */
  public void commandEnded(CommandEnd end) {
    all.forEach(observer -> observer.commandEnded(end));
  }

  /** See {@link Observer#fileRead}. */
  public void fileRead(String path, String text) {
    all.forEach(observer -> observer.fileRead(path, text));
  }

  /** See {@link Observer#clientEnded}. */
  public void clientEnded(ClientOperation operation) {
    all.forEach(observer -> observer.clientEnded(operation));
  }

  /** See {@link Observer#checkUntested}. */
  public void checkUntested(UntestedCheck check) {
    all.forEach(observer -> observer.checkUntested(check));
  }

  /** See {@link Observer#checkFailed}. */
  public void checkFailed(CheckResult check, Optional<Condition> condition) {
    all.forEach(observer -> observer.checkFailed(check, condition));
  }
}
