package dev.swarmsim.cli.report;

import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.StageLook;
import dev.swarmsim.simulator.run.WorldChange;

/**
 * Adds lines to a printed log that say when the quorum is lost and back ({@link QuorumStatus}), and
 * when a service is short of tasks and whole again ({@link ServiceStatus}).
 *
 * <p>They state what is the case on the machines, which the managers learn later or never. They are
 * not part of the run's own log, so {@code shows:}, reports and recordings do not have them. All
 * changes at one virtual time are reported together, after the other lines of that time.
 */
public final class StatusLog implements Observer {
  private final Sink sink;
  private StageLook look;
  private QuorumStatus quorum;
  private final ServiceStatus services = new ServiceStatus();

  /** Time of the changes that have not been reported. */
  private long timeNanos;

  /** Receives the lines in order of time. */
  @FunctionalInterface
  public interface Sink {
    void status(long timeNanos, Line line);
  }

  /**
   * A line without its time.
   *
   * @param good whether it reports a recovery
   */
  public record Line(boolean good, String text) {}

  public StatusLog(Sink sink) {
    this.sink = sink;
  }

  @Override
  public void attached(StageLook look) {
    this.look = look;
    this.quorum = new QuorumStatus(look);
    look.listenToContainers(
        (service, by) -> {
          advance();
          services.containersChanged(service, by, look.healthyContainers(service));
        });
  }

  @Override
  public void started(MemberStart start) {
    advance();
    quorum.memberStarted(start.node());
  }

  @Override
  public void stepped(MemberStep step) {
    advance();
    quorum.stepped(step);
  }

  @Override
  public void worldChanged(WorldChange change) {
    advance();
    quorum.count();
  }

  @Override
  public void committed(StoreCommit commit) {
    advance();
    services.committed(commit);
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
      services.summary().ifPresent(line -> sink.status(timeNanos, line));
    }
  }

  private void advance() {
    long nowNanos = look.nowNanos();
    if (nowNanos > timeNanos) {
      report();
      long dueNanos = services.windowEndNanos();
      if (dueNanos <= nowNanos) {
        services.summary().ifPresent(line -> sink.status(dueNanos, line));
      }
      timeNanos = nowNanos;
    }
  }

  private void report() {
    quorum.change().ifPresent(line -> sink.status(timeNanos, line));
    for (Line line : services.changes(timeNanos)) {
      sink.status(timeNanos, line);
    }
  }
}
