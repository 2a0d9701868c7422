package dev.swarmsim.simulator.advice.kube.harm;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.PodShortfalls;
import java.util.List;
import java.util.stream.Stream;

/** Reads how many pods a workload has and needs, and whether its controller has finished. */
public final class PodLevels {
  private PodLevels() {}

  /**
   * Returns a workload's level. The pods of a job are meant to end, and so none counts as ready.
   */
  public static Observation.Level of(KubeState state, KubeWorkload workload) {
    Tree object = state.object(workload);
    int ready =
        (int) state.ready(workload).stream().filter(pod -> state.isUp(Pods.node(pod))).count();
    int waiting = waiting(state, workload).size();
    boolean rejected = PodShortfalls.rejection(state, workload).isPresent();
    boolean idle = waiting == 0 && !rejected;
    if (workload.isJob()) {
      return new Observation.Level(0, 0, idle || workload.is(ApiKind.CRON_JOB));
    } else if (workload.is(ApiKind.DAEMON_SET)) {
      // Its status may also count the nodes that are down.
      int nodes = Math.min(state.desired(workload), ready + waiting + (rejected ? 1 : 0));
      return new Observation.Level(
          ready,
          nodes,
          idle && (!rolls(object) || object.count("status.updatedNumberScheduled") >= nodes));
    }
    int desired = state.desired(workload);
    return new Observation.Level(
        ready,
        desired,
        idle && ready >= desired && !(rolls(object) && desired > 0 && isUnfinished(object)));
  }

  /** Returns the pods that are meant to become ready, and are not. */
  public static List<Tree> waiting(KubeState state, KubeWorkload workload) {
    return state.pods(workload).stream()
        .filter(pod -> !pod.isDeleting() && !state.serves(pod))
        .filter(pod ->
            !workload.is(ApiKind.DAEMON_SET)
                || state.isUp(
                    Pods.node(pod).isEmpty() ? Nodes.pinned(pod.tree("spec")) : Pods.node(pod)))
        .toList();
  }

  /** Returns whether a change of a workload's template replaces its pods. */
  public static boolean rolls(Tree object) {
    return Stream.of(ApiKind.DEPLOYMENT, ApiKind.STATEFUL_SET, ApiKind.DAEMON_SET)
            .anyMatch(kind -> kind.kind().equals(object.text("kind")))
        && !object.flag("spec.paused")
        && !object.text("spec.updateStrategy.type").equals("OnDelete");
  }

  /** Returns whether a workload has pods of an older template that it is meant to replace. */
  public static boolean isUnfinished(Tree object) {
    Tree status = object.tree("status");
    return switch (object.text("kind")) {
      case "Deployment" -> status.number("replicas") > status.number("updatedReplicas");
      case "StatefulSet" ->
          rolls(object)
              && object.number("spec.updateStrategy.rollingUpdate.partition") == 0
              && status.number("replicas") > status.number("updatedReplicas");
      case "DaemonSet" ->
          rolls(object)
              && status.number("currentNumberScheduled") > status.number("updatedNumberScheduled");
      default -> false;
    };
  }
}
