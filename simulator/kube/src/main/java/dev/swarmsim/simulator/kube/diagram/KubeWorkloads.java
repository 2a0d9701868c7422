package dev.swarmsim.simulator.kube.diagram;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;

/** Which objects are shown as workloads, and what is shown of them. */
public final class KubeWorkloads {
  public static final List<ApiKind> KINDS =
      List.of(
          ApiKind.DEPLOYMENT,
          ApiKind.STATEFUL_SET,
          ApiKind.DAEMON_SET,
          ApiKind.JOB,
          ApiKind.REPLICA_SET,
          ApiKind.REPLICATION_CONTROLLER,
          ApiKind.POD);

  private KubeWorkloads() {}

  /** Returns false for a pod or replica set that has a controller. */
  public static boolean isWorkload(ApiKind kind, Tree object) {
    return (kind != ApiKind.POD && kind != ApiKind.REPLICA_SET)
        || Owners.controller(object).isEmpty();
  }

  /** Returns the image of the first container of a pod or template. */
  public static String image(Tree pod) {
    return pod.trees("spec.containers").getFirst().text("image");
  }

  /**
   * Returns the state of a rollout in the words of a Swarm update, and {@code late} after its
   * deadline.
   */
  public static String rollout(Tree object, String before) {
    Tree status = object.tree("status");
    long all = status.number("replicas", status.number("currentNumberScheduled"));
    long updated = status.number("updatedReplicas", status.number("updatedNumberScheduled"));
    boolean rolls = !object.text("kind").matches("ReplicaSet|ReplicationController");
    boolean underWay =
        before.equals("updating") || before.equals("late") || before.equals("paused");
    if (object.flag("spec.paused")) {
      return "paused";
    } else if (Conditions.find(object, "Progressing")
        .text("reason")
        .equals("ProgressDeadlineExceeded")) {
      return "late";
    } else if (rolls
        && (updated < all
            || (underWay && status.number("readyReplicas", status.number("numberReady")) < all))) {
      return "updating";
    }
    return underWay ? "completed" : before;
  }
}
