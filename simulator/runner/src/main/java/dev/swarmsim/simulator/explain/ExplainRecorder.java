package dev.swarmsim.simulator.explain;

import dev.swarmsim.scheduler.placement.Placed;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.cluster.ClusterObserver;
import dev.swarmsim.simulator.cluster.Explainer;
import dev.swarmsim.simulator.cluster.SimCluster;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.explain.KubeReasons;
import dev.swarmsim.simulator.swarm.explain.SwarmReasons;
import dev.swarmsim.simulator.world.Troubles;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Observer that records elections, tasks and services with their reasons. May be queried at any
 * time.
 *
 * @deprecated use {@link Explainer}, which works for every orchestrator
 */
@Deprecated
public final class ExplainRecorder implements SwarmObserver {
  private SwarmReasons swarm = new SwarmReasons();
  private Optional<Explainer> shown = Optional.empty();
  private Reasons reasons = swarm;
  private ElectionRecorder elections =
      new ElectionRecorder((candidate, voter) -> swarm.obstacle(candidate, voter));

  /** Creates an empty recorder. */
  public ExplainRecorder() {}

  /** Returns a recorder that shows what a stage records. */
  public static ExplainRecorder of(SimStage stage) {
    var recorder = new ExplainRecorder();
    recorder.show(stage.cluster(), stage.explainer());
    return recorder;
  }

  /** Returns the observers through which it shows what a run records. */
  public List<ClusterObserver> observers() {
    var explainer = new Explainer();
    return List.of(
        explainer,
        new ClusterObserver() {
          @Override
          public void attached(SimCluster cluster) {
            show(cluster, explainer);
          }
        });
  }

  private void show(SimCluster cluster, Explainer explainer) {
    shown = Optional.of(explainer);
    elections = explainer.elections();
    reasons = cluster.reasons();
    if (reasons instanceof SwarmReasons ofSwarm) {
      swarm = ofSwarm;
    }
  }

  void explain(String subject, ExplanationText text) {
    if (shown.isPresent()) {
      shown.get().explain(subject, text);
    } else if (subject.equals(ElectionRecorder.SUBJECT)) {
      elections.explain(text);
    } else {
      reasons.explain(subject, text);
    }
  }

  /** Makes the subjects those of a Kubernetes cluster. */
  public void follow(KubeSoftware cluster) {
    shown = Optional.empty();
    reasons = new KubeReasons(cluster);
  }

  @Override
  public void started(MemberStart start) {
    elections.started(start.group(), start.withoutGroup());
  }

  @Override
  public void stepped(MemberStep step) {
    elections.stepped(step.group(), step.withoutGroup());
  }

  @Override
  public void committed(StoreCommit commit) {
    swarm.committed(commit);
  }

  /** Returns the elections of all Raft groups, ordered by start time. */
  public List<ElectionHistory> elections() {
    return elections.all();
  }

  /** See {@link SwarmReasons#explainSilenceWith}. */
  public void explainSilenceWith(BiFunction<String, String, Optional<String>> obstacles) {
    swarm.explainSilenceWith(obstacles);
  }

  /** See {@link SwarmReasons#explainMachinesWith}. */
  public void explainMachinesWith(Troubles troubles) {
    swarm.explainMachinesWith(troubles);
  }

  /** See {@link SwarmReasons#placed}. */
  public void placed(Placed placed) {
    swarm.placed(placed);
  }

  /** See {@link SwarmReasons#waiting}. */
  public List<String> waiting(String taskId) {
    return swarm.waiting(taskId);
  }

  /** See {@link SwarmReasons#services}. */
  public List<String> services() {
    return swarm.services();
  }

  /** See {@link SwarmReasons#service}. */
  public List<HistoryEvent> service(String name) {
    return swarm.service(name);
  }

  /** See {@link SwarmReasons#tasks}. */
  public List<TaskHistory> tasks() {
    return swarm.tasks();
  }

  /** See {@link SwarmReasons#tasks}. */
  public List<TaskHistory> tasks(String nameOrId) {
    return swarm.tasks(nameOrId);
  }
}
