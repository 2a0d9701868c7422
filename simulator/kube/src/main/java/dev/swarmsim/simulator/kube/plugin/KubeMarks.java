package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Derives coverage marks from the changes of objects. */
final class KubeMarks {
  private KubeMarks() {}

  static Optional<String> of(CommittedChange change) {
    if (change.before().isEmpty() || change.after().isEmpty()) {
      return Optional.empty();
    }
    Predicate<Predicate<Tree>> becomes =
        test -> !test.test(change.before()) && test.test(change.after());
    Predicate<Tree> silent =
        node -> Conditions.find(node, "Ready").text("status").equals("Unknown");
    Function<String, Predicate<Tree>> progress =
        reason -> one -> Conditions.find(one, "Progressing").text("reason").equals(reason);
    if (change.kind() == ApiKind.NODE) {
      return Optional.ofNullable(
          becomes.test(silent)
              ? "node-down"
              : becomes.test(silent.negate()) ? "node-returns" : null);
    } else if (change.kind() == ApiKind.DEPLOYMENT) {
      return Optional.ofNullable(
          becomes.test(progress.apply("ProgressDeadlineExceeded"))
              ? "update-paused"
              : becomes.test(progress.apply("NewReplicaSetAvailable")) ? "update-completed" : null);
    }
    return Optional.of("task-rescheduled")
        .filter(
            mark ->
                change.kind() == ApiKind.POD
                    && becomes.test(pod -> Conditions.holds(pod, "DisruptionTarget")))
        .or(
            () ->
                Optional.of("task-failed")
                    .filter(
                        mark ->
                            change.kind() == ApiKind.POD
                                && restarts(change.after()) > restarts(change.before())));
  }

  private static long restarts(Tree pod) {
    return pod.trees("status.containerStatuses").stream()
        .mapToLong(one -> one.number("restartCount"))
        .sum();
  }
}
