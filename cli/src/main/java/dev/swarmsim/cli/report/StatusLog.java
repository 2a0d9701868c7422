package dev.swarmsim.cli.report;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.cluster.WorkloadStatus;
import dev.swarmsim.simulator.run.cluster.WorkloadStatus.Line;
import dev.swarmsim.simulator.run.explainer.QuorumTracker;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.reason.FactReason;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Adds lines to a printed log that say when the quorum is lost and back ({@link Quorum}), when
 * writes fail in spite of it, and when a service is short of tasks and whole again ({@link
 * WorkloadStatus}).
 *
 * <p>They state what is the case on the machines, which the managers learn later or never. They are
 * not part of the run's own log, so {@code shows:}, reports and recordings do not have them. All
 * changes at one virtual time are reported together, after the other lines of that time.
 */
public final class StatusLog implements Observer {
  private final Sink sink;
  private SimCluster cluster;
  private ClusterView look;
  private String member;
  private QuorumTracker tracker;
  private boolean formed;

  /** The quorum as it was reported lost, until it is reported back. */
  private Optional<Quorum> lost = Optional.empty();

  /** What stopped writes at the latest event. */
  private Optional<FactReason> obstacle = Optional.empty();

  /** The obstacles that were reported since the cluster was last writable. */
  private final Set<FactReason.Kind> blocked = EnumSet.noneOf(FactReason.Kind.class);

  private Optional<WorkloadStatus> services = Optional.empty();

  /** Time of the changes that have not been reported. */
  private long timeNanos;

  /** Receives the lines in order of time. */
  @FunctionalInterface
  public interface Sink {
    void status(long timeNanos, Line line);
  }

  public StatusLog(Sink sink) {
    this.sink = sink;
  }

  @Override
  public void attached(SimCluster cluster) {
    this.cluster = cluster;
    this.look = cluster.view();
    this.tracker = new QuorumTracker(look);
    this.member = cluster.orchestrator().words().member();
    this.formed = cluster.setup().scenario().cluster().imported().isPresent();
    this.services = cluster.trackStatus(this::advance);
  }

  @Override
  public void started(String group, MemberId member, RaftStart start) {
    advance();
    tracker.started(start);
  }

  @Override
  public void stepped(String group, RaftStep step) {
    advance();
    tracker.stepped(group, step);
  }

  @Override
  public void worldChanged(WorldChange change) {
    advance();
    tracker.update();
  }

  @Override
  public void logged(RunLogLine line) {
    advance();
  }

  /** Reports the last changes; call it after the run. */
  public void end() {
    if (look != null) {
      advance();
      report();
      services.flatMap(WorkloadStatus::summary).ifPresent(line -> sink.status(timeNanos, line));
    }
  }

  private void advance() {
    long nowNanos = look.nowNanos();
    if (nowNanos > timeNanos) {
      report();
      long dueNanos = services.map(WorkloadStatus::windowEndNanos).orElse(Long.MAX_VALUE);
      if (dueNanos <= nowNanos) {
        services.flatMap(WorkloadStatus::summary).ifPresent(line -> sink.status(dueNanos, line));
      }
      timeNanos = nowNanos;
    }
    obstacle = cluster.writeObstacle();
  }

  private void report() {
    reportQuorum(tracker.quorum());
    reportWrites();
    services.ifPresent(
        status -> status.changes(timeNanos).forEach(line -> sink.status(timeNanos, line)));
  }

  private void reportWrites() {
    if (obstacle.isEmpty()) {
      if (!blocked.isEmpty()) {
        sink.status(timeNanos, new Line(true, "writable again"));
      }
      blocked.clear();
    } else if (obstacle.get().blocksDespiteQuorum() && blocked.add(obstacle.get().kind())) {
      String why = obstacle.get().clause(cluster.orchestrator().words());
      sink.status(timeNanos, new Line(false, "not writable: " + why));
    }
  }

  private void reportQuorum(Quorum now) {
    // The members of a new cluster start one after the other, so it has no quorum to lose at first.
    formed |= now.isReached();
    if (!formed || now.isReached() == lost.isEmpty()) {
      return;
    } else if (now.votes().isEmpty()) {
      lost = Optional.of(now);
      String text = "the quorum is lost: no machine has the data of a manager";
      sink.status(timeNanos, new Line(false, cluster.orchestrator().words().sentence(text)));
      return;
    }
    String what =
        lost.map(before ->
                before.group() == now.group() ? "the quorum is back" : "a new cluster has a quorum")
            .orElse("the quorum is lost");
    lost = now.isReached() ? Optional.empty() : Optional.of(now);
    sink.status(
        timeNanos,
        new Line(
            now.isReached(),
            "%s: %s of %s up and connected, %s needed"
                .formatted(
                    what,
                    now.reach().size(),
                    Prose.count(now.voters().size(), member),
                    now.need())));
  }
}
