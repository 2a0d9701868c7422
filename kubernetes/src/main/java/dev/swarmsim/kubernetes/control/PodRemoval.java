package dev.swarmsim.kubernetes.control;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Deletes a pod for the cluster's own reasons, after its status says why. */
public final class PodRemoval {
  private PodRemoval() {}

  /** Returns the change of a pod's status that names the reason for its deletion. */
  public static Tree disruption(Tree pod, String reason, String message, long nowNanos) {
    Tree marked = Pods.disrupted(pod, reason, message, nowNanos);
    return Tree.of("conditions", List.of(Conditions.find(marked, "DisruptionTarget")));
  }

  /**
   * Patches a pod's status, and then sends its deletion.
   *
   * @param ended receives the result of the deletion, or that of a patch that failed
   */
  public static void send(
      SyncPlan plan,
      Tree pod,
      Tree status,
      ApiRequest deletion,
      Function<ApiResult, Optional<Notice>> ended) {
    plan.send(
            ApiRequest.patch(ApiKind.POD, pod, Tree.of("status", status))
                .with("patchType", "strategic")
                .at("status"))
        .then(result -> {
          if (!result.succeeded()) {
            return ended.apply(result);
          }
          plan.send(deletion).then(ended);
          return Optional.empty();
        });
  }
}
