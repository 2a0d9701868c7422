package dev.swarmsim.simulator.runner.diagnosis;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.UntestedCheck;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.reason.FailureReason;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Observer that notes the reason of each check that fails. Add it before the cluster boots. */
public final class ReasonWatch implements Observer {
  private final List<FailureReason> failures = new ArrayList<>();
  private final List<UntestedCheck> untested = new ArrayList<>();
  private LeaderLoss leaderLoss;
  private FactReasons reasons;

  /** When the latest failure happened, if it may be that of a command; else -1. */
  private long commandFailedNanos = -1;

  /** Returns the failed checks, in the order in which they failed. */
  public List<FailureReason> failures() {
    return List.copyOf(failures);
  }

  /** Returns the checks that the run has not tested. */
  public List<UntestedCheck> untested() {
    return List.copyOf(untested);
  }

  @Override
  public void checkUntested(UntestedCheck check) {
    untested.add(check);
  }

  /** Returns the reason of the run's failure. */
  public Optional<FailureReason> of(Failure failure) {
    return failures.stream().filter(one -> one.check().name().equals(failure.check())).findFirst();
  }

  @Override
  public void attached(SimCluster cluster) {
    leaderLoss = new LeaderLoss(cluster.view());
    reasons = new FactReasons(cluster, leaderLoss);
  }

  @Override
  public void started(String group, MemberId member, RaftStart start) {
    leaderLoss.started(member, start.node());
  }

  @Override
  public void stepped(String group, RaftStep step) {
    leaderLoss.stepped(step);
  }

  @Override
  public void checkFailed(CheckResult check, Optional<Condition> condition) {
    failures.add(new FailureReason(check, condition, condition.map(reasons::of).orElse(List.of())));
    commandFailedNanos = condition.isEmpty() ? check.timeNanos().orElseThrow() : -1;
  }

  @Override
  public void faultBegan(FaultBegan step) {
    commandFailedNanos = -1;
  }

  /** The end of a command is published right after its check is decided. */
  @Override
  public void commandEnded(CommandEnd end) {
    if (end.endNanos() == commandFailedNanos && end.exitCode() != 0) {
      var parts = new ArrayList<>(reasons.ofWrites());
      reasons.ofContact(end.node()).ifPresent(parts::add);
      failures.add(new FailureReason(failures.removeLast().check(), Optional.empty(), parts));
    }
    commandFailedNanos = -1;
  }
}
