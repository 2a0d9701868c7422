package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/**
 * {@code kubectl rollout status}: a line for each version of the object, until its rollout is
 * complete.
 */
final class KubectlRolloutStatus {
  private KubectlRolloutStatus() {}

  static CompletableFuture<Void> start(KubectlRun run) {
    boolean watches = run.line().flag("watch", true);
    long timeoutNanos = run.line().nanos("timeout");
    return KubectlRollout.selection(run)
        .each(object -> {
          ApiKind kind = KubectlRollout.rolling(run, object, "status viewer");
          return run.connection()
              .within(
                  timeoutNanos,
                  run.connection()
                      .watch(
                          kind,
                          object,
                          version -> {
                            if (version.isEmpty()) {
                              throw new KubectlException("object has been deleted");
                            }
                            String status = status(kind, version);
                            run.print(status);
                            return !watches || !status.startsWith("Waiting");
                          }),
                  new KubectlException("timed out waiting for the condition"));
        });
  }

  private static String status(ApiKind kind, Tree object) {
    if (!object.text("spec.updateStrategy.type", "RollingUpdate").equals("RollingUpdate")) {
      throw new KubectlException(
          "rollout status is only available for RollingUpdate strategy type");
    } else if (object.number("metadata.generation") > object.number("status.observedGeneration")) {
      return "Waiting for %s spec update to be observed..."
          .formatted(
              kind == ApiKind.DAEMON_SET ? "daemon set" : kind.kind().toLowerCase(Locale.ROOT));
    }
    return kind == ApiKind.DEPLOYMENT
        ? deployment(object)
        : kind == ApiKind.DAEMON_SET ? daemonSet(object) : statefulSet(object);
  }

  private static String deployment(Tree object) {
    String subject = "deployment \"" + object.name() + "\"";
    String waiting = "Waiting for " + subject + " rollout to finish: ";
    long updated = object.number("status.updatedReplicas");
    if (Conditions.find(object, "Progressing").text("reason").equals("ProgressDeadlineExceeded")) {
      throw new KubectlException(subject + " exceeded its progress deadline");
    } else if (updated < object.number("spec.replicas")) {
      return waiting
          + "%d out of %d new replicas have been updated..."
              .formatted(updated, object.number("spec.replicas"));
    } else if (object.number("status.replicas") > updated) {
      return waiting
          + (object.number("status.replicas") - updated)
          + " old replicas are pending termination...";
    } else if (object.number("status.availableReplicas") < updated) {
      return waiting
          + "%d of %d updated replicas are available..."
              .formatted(object.number("status.availableReplicas"), updated);
    }
    return subject + " successfully rolled out";
  }

  private static String daemonSet(Tree object) {
    String subject = "daemon set \"" + object.name() + "\"";
    String waiting = "Waiting for " + subject + " rollout to finish: ";
    long desired = object.number("status.desiredNumberScheduled");
    if (object.number("status.updatedNumberScheduled") < desired) {
      return waiting
          + "%d out of %d new pods have been updated..."
              .formatted(object.number("status.updatedNumberScheduled"), desired);
    } else if (object.number("status.numberAvailable") < desired) {
      return waiting
          + "%d of %d updated pods are available..."
              .formatted(object.number("status.numberAvailable"), desired);
    }
    return subject + " successfully rolled out";
  }

  private static String statefulSet(Tree object) {
    long replicas = object.number("spec.replicas");
    Tree status = object.tree("status");
    long updated = status.number("updatedReplicas");
    if (status.number("readyReplicas") < replicas) {
      return "Waiting for %d pods to be ready..."
          .formatted(replicas - status.number("readyReplicas"));
    } else if (object.has("spec.updateStrategy.rollingUpdate")) {
      long wanted = replicas - object.number("spec.updateStrategy.rollingUpdate.partition");
      return updated < wanted
          ? "Waiting for partitioned roll out to finish: %d out of %d new pods have been updated..."
              .formatted(updated, wanted)
          : "partitioned roll out complete: %d new pods have been updated...".formatted(updated);
    } else if (!status.text("updateRevision").equals(status.text("currentRevision"))) {
      return "Waiting for statefulset rolling update to complete %d pods at revision %s..."
          .formatted(updated, status.text("updateRevision"));
    }
    return "statefulset rolling update complete %d pods at revision %s..."
        .formatted(status.number("currentReplicas"), status.text("currentRevision"));
  }
}
