package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Derives coverage marks from the change of an object. */
record KubeMarks(CommittedChange change, Consumer<String> marks) {
  private static final String DISRUPTION = "DisruptionTarget";

  void report() {
    if (change.kind() == ApiKind.REPLICA_SET && growsForAnUpdate()) {
      marks.accept("task-updated");
    }
    if (change.before().isEmpty() || change.after().isEmpty()) {
      return;
    }
    switch (change.kind()) {
      case NODE -> {
        Predicate<Tree> silent =
            node -> Conditions.find(node, "Ready").text("status").equals("Unknown");
        ifItBecomes(silent, "node-down");
        ifItBecomes(silent.negate(), "node-returns");
      }
      case DEPLOYMENT -> {
        ifItBecomes(reason("Progressing", "ProgressDeadlineExceeded"), "update-paused");
        if (isUpdate(change.after())) {
          ifItBecomes(reason("Progressing", "NewReplicaSetAvailable"), "update-completed");
        }
      }
      case POD -> {
        ifItBecomes(pod -> Conditions.holds(pod, DISRUPTION), "task-rescheduled");
        ifItBecomes(reason(DISRUPTION, "DeletionByTaintManager"), "eviction");
        if (restarts(change.after()) > restarts(change.before())) {
          marks.accept("task-failed");
        }
      }
      default -> {}
    }
  }

  /** A later revision also grows when its deployment is scaled, but then that size changes too. */
  private boolean growsForAnUpdate() {
    Tree before = change.before();
    Tree after = change.after();
    return after.number("spec.replicas") > before.number("spec.replicas")
        && isUpdate(after)
        && (before.isEmpty()
            || annotation(before, "desired-replicas")
                .equals(annotation(after, "desired-replicas")));
  }

  /** The first revision is the creation of a deployment. */
  private static boolean isUpdate(Tree object) {
    return !List.of("", "1").contains(annotation(object, "revision"));
  }

  private static String annotation(Tree set, String name) {
    return set.annotations().value("deployment.kubernetes.io/" + name);
  }

  private void ifItBecomes(Predicate<Tree> test, String mark) {
    if (!test.test(change.before()) && test.test(change.after())) {
      marks.accept(mark);
    }
  }

  private static Predicate<Tree> reason(String condition, String reason) {
    return object -> Conditions.find(object, condition).text("reason").equals(reason);
  }

  private static long restarts(Tree pod) {
    return pod.trees("status.containerStatuses").stream()
        .mapToLong(one -> one.number("restartCount"))
        .sum();
  }
}
