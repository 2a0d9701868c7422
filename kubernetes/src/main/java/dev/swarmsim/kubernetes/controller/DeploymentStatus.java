package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.stream.Stream;

/**
 * The counts and conditions of a deployment (Kubernetes, {@code deployment/progress.go}).
 *
 * @param newest the set of the current template; empty if there is none
 */
record DeploymentStatus(Tree old, Tree newest, List<Tree> sets, SyncPlan plan) {
  private static final String PROGRESSING = "Progressing";
  private static final String COMPLETE = "NewReplicaSetAvailable";
  private static final String TIMED_OUT = "ProgressDeadlineExceeded";
  private static final String PAUSED = "DeploymentPaused";

  /**
   * Plans the update.
   *
   * @param created the condition about a set that has just been created; else empty
   * @param rolls false while the deployment is paused, scaled or deleted, when no deadline applies
   */
  void update(Tree created, boolean rolls) {
    Tree deployment = counted(withNewest(withPause(), created));
    deployment =
        set(
            deployment,
            deployment.number("status.availableReplicas") >= RolloutSizes.minAvailable(old)
                ? Conditions.of(
                    "Available",
                    true,
                    "MinimumReplicasAvailable",
                    "Deployment has minimum availability.")
                : Conditions.of(
                    "Available",
                    false,
                    "MinimumReplicasUnavailable",
                    "Deployment does not have minimum availability."),
            plan.nowNanos());
    plan.setStatus(
        ApiKind.DEPLOYMENT, old, rolls ? withFailure(withProgress(deployment)) : deployment);
  }

  static boolean isComplete(Tree deployment) {
    return Stream.of("replicas", "updatedReplicas", "availableReplicas")
            .allMatch(count ->
                deployment.tree("status").number(count) == deployment.number("spec.replicas"))
        && deployment.number("status.observedGeneration")
            == deployment.number("metadata.generation");
  }

  static Tree progressing(String status, String reason, String message) {
    return Conditions.of(PROGRESSING, status, reason, message);
  }

  /** Sets the condition Progressing, which a deployment without a deadline does not have. */
  static Tree withProgressing(Tree deployment, Tree condition, SyncPlan plan) {
    return hasDeadline(deployment) ? set(deployment, condition, plan.nowNanos()) : deployment;
  }

  private static boolean hasDeadline(Tree deployment) {
    return deployment.number("spec.progressDeadlineSeconds") != Integer.MAX_VALUE;
  }

  private static String reason(Tree deployment) {
    return Conditions.find(deployment, PROGRESSING).text("reason");
  }

  private Tree withPause() {
    boolean paused = old.flag("spec.paused");
    if (reason(old).equals(TIMED_OUT) || paused == reason(old).equals(PAUSED)) {
      return old;
    }
    return withProgressing(
        old,
        paused
            ? progressing("Unknown", PAUSED, "Deployment is paused")
            : progressing("Unknown", "DeploymentResumed", "Deployment is resumed"),
        plan);
  }

  private Tree withNewest(Tree deployment, Tree created) {
    if (newest.isEmpty()) {
      return deployment;
    }
    String key = DeploymentController.REVISION;
    Tree revised = deployment.withAnnotation(key, newest.annotations().value(key));
    if (created.text("status").equals("True")) {
      return withProgressing(revised, created, plan);
    }
    String message = "Found new replica set \"" + newest.name() + "\"";
    return reason(revised).isEmpty()
        ? withProgressing(revised, progressing("True", "FoundNewReplicaSet", message), plan)
        : revised;
  }

  private long sum(String path) {
    return sets.stream().mapToLong(set -> set.number(path)).sum();
  }

  private Tree counted(Tree deployment) {
    long available = sum("status.availableReplicas");
    return deployment.put(
        "status",
        deployment
            .tree("status")
            .put("observedGeneration", old.at("metadata.generation"))
            .put("replicas", sum("status.replicas"))
            .put("updatedReplicas", newest.number("status.replicas"))
            .put("readyReplicas", sum("status.readyReplicas"))
            .put("availableReplicas", available)
            .put("unavailableReplicas", Math.max(0, sum("spec.replicas") - available)));
  }

  private Tree withProgress(Tree deployment) {
    if (!hasDeadline(old)) {
      return Conditions.remove(deployment, PROGRESSING);
    }
    String subject =
        newest.isEmpty()
            ? "Deployment \"" + old.name() + "\""
            : "ReplicaSet \"" + newest.name() + "\"";
    long now = plan.nowNanos();
    if (reason(deployment).equals(COMPLETE) && oldReplicas(deployment) == 0) {
      return deployment;
    } else if (isComplete(deployment)) {
      return set(
          deployment,
          progressing("True", COMPLETE, subject + " has successfully progressed."),
          now);
    }
    Tree updated =
        hasProgressed(deployment)
            ? refresh(
                deployment,
                progressing("True", "ReplicaSetUpdated", subject + " is progressing."),
                now)
            : deployment;
    if (List.of("", COMPLETE, TIMED_OUT).contains(reason(updated))) {
      return updated;
    }
    long deadline =
        Times.parse(Conditions.find(updated, PROGRESSING).text("lastUpdateTime"))
            + Times.seconds(old.number("spec.progressDeadlineSeconds"));
    if (deadline < now) {
      return set(
          updated, progressing("False", TIMED_OUT, subject + " has timed out progressing."), now);
    }
    plan.againAt(deadline + Times.SECOND);
    return updated;
  }

  private static long oldReplicas(Tree deployment) {
    return deployment.number("status.replicas") - deployment.number("status.updatedReplicas");
  }

  private boolean hasProgressed(Tree deployment) {
    return Stream.of("status.updatedReplicas", "status.readyReplicas", "status.availableReplicas")
            .anyMatch(count -> deployment.number(count) > old.number(count))
        || oldReplicas(deployment) < oldReplicas(old);
  }

  /** Copies the failure of the newest set, or else that of another. */
  private Tree withFailure(Tree deployment) {
    return Stream.concat(Stream.of(newest), sets.stream())
        .map(set -> Conditions.find(set, ReplicaSetController.FAILURE))
        .filter(failure -> !failure.isEmpty())
        .findFirst()
        .map(failure -> set(deployment, failure, Times.parse(failure.text("lastTransitionTime"))))
        .orElseGet(() -> Conditions.remove(deployment, ReplicaSetController.FAILURE));
  }

  /** Sets a condition, unless only its message differs. */
  private static Tree set(Tree deployment, Tree condition, long atNanos) {
    Tree old = Conditions.find(deployment, condition.text("type"));
    return Stream.of("status", "reason")
            .allMatch(field -> old.text(field).equals(condition.text(field)))
        ? deployment
        : refresh(deployment, condition, atNanos);
  }

  /** Sets a condition and its update time, and moves it to the end of the list. */
  private static Tree refresh(Tree deployment, Tree condition, long atNanos) {
    String type = condition.text("type");
    return Conditions.remove(deployment, type)
        .plus(
            "status.conditions",
            Conditions.timed(condition, Conditions.find(deployment, type), atNanos)
                .put("lastUpdateTime", Times.format(atNanos)));
  }
}
