package dev.swarmsim.cli.report;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.cluster.WorkloadStatus.Line;
import dev.swarmsim.simulator.run.explainer.QuorumTracker;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.Fault;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Adds a line to a printed log that says how many containers ran throughout a loss of quorum. */
final class OutageLog implements Observer {
  private final StatusLog.Sink sink;
  private SimCluster cluster;
  private QuorumTracker tracker;
  private boolean hadQuorum;
  private Census beforeFaults = new Census(-1, Set.of());

  /** Present while the quorum is lost. */
  private Optional<Census> beforeLoss = Optional.empty();

  /** The containers that ran at one time. */
  private record Census(long timeNanos, Set<String> containers) {}

  OutageLog(StatusLog.Sink sink) {
    this.sink = sink;
  }

  @Override
  public void attached(SimCluster cluster) {
    this.cluster = cluster;
    this.tracker = new QuorumTracker(cluster.view());
  }

  /** The fault that takes the quorum may stop containers too, so they are counted before it. */
  @Override
  public void faultBegan(FaultBegan fault) {
    if (hadQuorum && fault.action() instanceof Fault) {
      beforeFaults = startOfInstant();
    }
  }

  @Override
  public void started(String group, MemberId member, RaftStart start) {
    tracker.started(start);
  }

  @Override
  public void stepped(String group, RaftStep step) {
    if (tracker.stepped(group, step)) {
      quorumChanged();
    }
  }

  @Override
  public void worldChanged(WorldChange change) {
    if (tracker.update()) {
      quorumChanged();
    }
  }

  /** Reports the present outage, if there is one; call it after the run. */
  void end() {
    beforeLoss.ifPresent(this::report);
    beforeLoss = Optional.empty();
  }

  private void quorumChanged() {
    Quorum quorum = tracker.quorum();
    if (quorum.isReached()) {
      end();
    } else if (hadQuorum && !quorum.voters().isEmpty()) {
      beforeLoss = Optional.of(startOfInstant());
    }
    hadQuorum = quorum.isReached();
  }

  private Census startOfInstant() {
    return beforeFaults.timeNanos() == cluster.view().nowNanos() ? beforeFaults : census();
  }

  private Census census() {
    var containers = new HashSet<String>();
    if (cluster.orchestrator().has(Capability.CONTAINERS)) {
      cluster.view().names().forEach(node -> containers.addAll(cluster.containers().running(node)));
    }
    return new Census(cluster.view().nowNanos(), containers);
  }

  private void report(Census before) {
    Census now = census();
    int all = before.containers().size();
    if (all == 0 || now.timeNanos() == before.timeNanos()) {
      return;
    }
    long kept = before.containers().stream().filter(now.containers()::contains).count();
    String text =
        "%s of %s kept running while the quorum was lost"
            .formatted(kept, Prose.count(all, "container"));
    sink.status(now.timeNanos(), new Line(kept == all, text));
  }
}
