package dev.swarmsim.simulator.run.explainer;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.explain.ElectionRecorder;
import dev.swarmsim.simulator.run.explain.ExplanationText;
import dev.swarmsim.simulator.run.explain.NoSuchSubjectException;
import dev.swarmsim.simulator.run.explain.Reasons;
import dev.swarmsim.simulator.run.repair.RepairPlan;
import java.util.List;
import java.util.Optional;

/**
 * Observer that provides the output of {@code explain}. It must be added before the cluster boots.
 */
public final class Explainer implements Observer {
  /** The subject that selects the voters and their repair, unless a workload has this name. */
  public static final String QUORUM = "quorum";

  private SimCluster cluster;
  private QuorumTracker tracker;
  private Reasons reasons = Reasons.NONE;
  private final ElectionRecorder elections =
      new ElectionRecorder((candidate, voter) -> reasons.obstacle(candidate, voter));
  private long originNanos;

  @Override
  public void attached(SimCluster cluster) {
    this.cluster = cluster;
    tracker = new QuorumTracker(cluster.view());
    reasons = cluster.reasons();
    elections.callVoters(cluster.orchestrator().words().member());
    originNanos = cluster.setup().beginsNanos();
  }

  @Override
  public void started(String group, MemberId member, RaftStart start) {
    elections.started(group, start);
    tracker.started(start);
  }

  @Override
  public void stepped(String group, RaftStep step) {
    elections.stepped(group, step);
    tracker.stepped(group, step);
  }

  public ElectionRecorder elections() {
    return elections;
  }

  /**
   * Explains {@code elections}, {@code quorum}, or a subject of the orchestrator such as a service
   * or a pod.
   *
   * @throws NoSuchSubjectException if there is no such subject; it suggests the closest name
   */
  public List<String> of(String subject) {
    var text = new ExplanationText(originNanos);
    explain(subject, text);
    return text.lines();
  }

  /** Like {@link #of}, and adds the lines to a text. */
  public void explain(String subject, ExplanationText text) {
    if (subject.equals(ElectionRecorder.SUBJECT)) {
      elections.explain(text);
      quorum().ifPresent(quorum -> quorum.concludeElections(text));
      return;
    }
    try {
      reasons.explain(subject, text);
      if (reasons.isAboutQuorum(subject)) {
        quorum().ifPresent(quorum -> quorum.addRepair(text));
      }
    } catch (NoSuchSubjectException unknown) {
      // No workload has a space in its name, so the second form always means the quorum.
      if (!subject.equals(QUORUM) && !subject.equals("the " + QUORUM)) {
        throw unknown;
      }
      quorum().orElseThrow(() -> unknown).explain(text);
    }
  }

  /** Returns the steps that {@code explain quorum} prints. */
  public RepairPlan repairPlan() {
    return planner().plan();
  }

  private RepairPlanner planner() {
    tracker.update();
    return new RepairPlanner(cluster, cluster.repair().guide(tracker.groups()));
  }

  /** Returns empty until it is attached. */
  private Optional<QuorumExplanation> quorum() {
    if (cluster == null) {
      return Optional.empty();
    }
    RepairPlanner planner = planner();
    return Optional.of(new QuorumExplanation(cluster, tracker.quorum(), planner));
  }
}
