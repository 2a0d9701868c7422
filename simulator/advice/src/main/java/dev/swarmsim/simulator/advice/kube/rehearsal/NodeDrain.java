package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.CommandEnd;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of {@code kubectl drain}.
 *
 * @param words the command, with the flags without which kubectl refuses to begin
 * @param unmanaged the pods without a controller, which need {@code --force}
 * @param withLocalData the pods with an emptyDir, which need {@code --delete-emptydir-data}
 * @param finished whether kubectl succeeds, so that the node is cordoned and empty
 * @param failure why kubectl fails, unless a pod stays whose eviction was tried
 */
public record NodeDrain(
    List<String> words,
    List<Tree> unmanaged,
    List<Tree> withLocalData,
    boolean finished,
    Optional<String> failure) {
  /**
   * A drain retries for ever, so it runs in rounds until one changes nothing. It retries every 5 s.
   */
  private static final String ROUND = "--timeout=12s";

  /**
   * A pod that a drain cannot remove.
   *
   * @param budgets those that prevent its eviction; none if it was evicted and does not end
   * @param reason why it stays
   */
  public record Blocker(Tree pod, List<Tree> budgets, Harm.Reason reason) {}

  static NodeDrain run(KubeRehearsal rehearsal, String node) {
    KubeState state = rehearsal.state();
    List<Tree> pods = evictable(state, node).stream().filter(pod -> !Pods.isFinished(pod)).toList();
    List<Tree> unmanaged = pods.stream().filter(pod -> Owners.controller(pod).isEmpty()).toList();
    List<Tree> withLocalData =
        pods.stream()
            .filter(pod ->
                pod.trees("spec.volumes").stream().anyMatch(volume -> volume.has("emptyDir")))
            .toList();
    var words = new ArrayList<>(List.of("drain", node, "--ignore-daemonsets"));
    if (!withLocalData.isEmpty()) {
      words.add("--delete-emptydir-data");
    }
    if (!unmanaged.isEmpty()) {
      words.add("--force");
    }
    List<String> round = Stream.concat(words.stream(), Stream.of(ROUND)).toList();
    long deadlineNanos = rehearsal.nowNanos() + SteppedRun.MAX_SETTLE_NANOS;
    boolean advances;
    boolean finished;
    CommandEnd end;
    do {
      List<List<Object>> earlier = progress(state, node);
      end = rehearsal.type(round);
      rehearsal.settle();
      state = rehearsal.state();
      KubeState now = state;
      // A further round would evict the pods that have returned, for which kubectl does not wait.
      finished =
          end.exitCode() == 0
              || (!pods.isEmpty()
                  && !evictable(now, node).isEmpty()
                  && pods.stream().noneMatch(pod -> now.has(ApiKind.POD, pod)));
      advances = !finished && !progress(state, node).equals(earlier);
    } while (advances && rehearsal.nowNanos() < deadlineNanos);
    KubeState last = state;
    if (advances) {
      rehearsal.timeOut();
    }
    boolean blocked =
        last.hasQuorum()
            && end.output().contains("evicting pod")
            && !evictable(last, node).isEmpty();
    String error =
        last.hasQuorum()
            ? end.output().strip().lines().reduce("", (_, later) -> later)
            : "etcd has no quorum";
    return new NodeDrain(
        List.copyOf(words),
        unmanaged,
        withLocalData,
        finished,
        !finished && !blocked ? Optional.of(error) : Optional.empty());
  }

  /** A pod that tolerates the cordon may return under another uid, which is no progress. */
  private static List<List<Object>> progress(KubeState state, String node) {
    return evictable(state, node).stream()
        .map(pod -> List.<Object>of(state.workload(pod), pod.isDeleting()))
        .toList();
  }

  /** Returns the pods that a drain removes from a node. */
  public static List<Tree> evictable(KubeState state, String node) {
    return state.objects().podsOn(node).stream()
        .filter(pod -> !KubeWorkload.isMirror(pod))
        .filter(pod -> Pods.isFinished(pod) || !ApiKind.DAEMON_SET.controls(pod))
        .toList();
  }

  /** Explains a pod that its eviction has not removed. */
  public static Blocker blocker(KubeState state, Tree pod) {
    List<Tree> budgets = pod.isDeleting() ? List.of() : state.budgets(pod);
    Harm.Reason reason = reason(state, pod, budgets);
    for (Tree budget : budgets) {
      reason = reason.naming("budget", budget.key());
    }
    return new Blocker(pod, budgets, reason);
  }

  private static Harm.Reason reason(KubeState state, Tree pod, List<Tree> budgets) {
    if (!state.hasQuorum()) {
      return Harm.Reason.of("etcd has no quorum");
    } else if (pod.isDeleting()) {
      return PodShortfalls.terminating(state, pod);
    } else if (budgets.size() != 1) {
      return Harm.Reason.of(
          budgets.isEmpty()
              ? "the eviction of " + pod.key() + " fails"
              : "the budgets %s select the same pods, and Kubernetes evicts no pod that has more than one"
                  .formatted(Prose.list(budgets.stream().map(Tree::key).toList())));
    }
    Tree budget = budgets.getFirst();
    Tree allowed = Conditions.find(budget, "DisruptionAllowed");
    if (allowed.text("reason").equals("SyncFailed")) {
      return Harm.Reason.of(
          "the budget %s cannot count its pods, so it allows no eviction".formatted(budget.key()));
    }
    KubeWorkload workload = state.workload(pod);
    String text =
        "the budget %s needs %s and has %s"
            .formatted(
                budget.key(),
                Prose.count(budget.number("status.desiredHealthy"), "healthy pod"),
                budget.number("status.currentHealthy"));
    return state.ready(workload).size() < state.desired(workload)
        ? PodShortfalls.reason(state, workload).within(text + "; ", "")
        : Harm.Reason.of(text);
  }
}
