package dev.swarmsim.simulator.kube.audit;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.cluster.CommandEnd;
import dev.swarmsim.simulator.harm.Harm;
import dev.swarmsim.simulator.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.kube.rehearsal.PodShortfalls;
import dev.swarmsim.simulator.kube.rehearsal.WorkloadImpact;
import dev.swarmsim.simulator.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.rehearsal.RehearsalException;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.survive.Loss;
import dev.swarmsim.simulator.text.Prose;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A failure or an operation that shows a weakness in a run.
 *
 * @param setup adds what the copy lacks, before any fix
 * @param start starts it; another trial of the batch may have done the same already
 * @param waitNanos how long to wait at least, before the cluster settles
 * @param harm returns the harm as a clause; empty if there is none
 */
record KubeTrial(
    String batch,
    String event,
    Consumer<KubeRehearsal> setup,
    Consumer<KubeRehearsal> start,
    long waitNanos,
    Function<KubeAftermath, Optional<String>> harm)
    implements Weakness.Trial {

  KubeTrial(
      String batch,
      String event,
      Consumer<KubeRehearsal> start,
      Function<KubeAftermath, Optional<String>> harm) {
    this(batch, event, run -> {}, start, 0, harm);
  }

  /** The cluster after the trials of a batch, and what has happened since their start. */
  record KubeAftermath(WorkloadWatch watch, KubeState after, List<Harm> harms) {
    /** Returns the effect on a workload, if the judge finds one of these harms to it. */
    Optional<WorkloadImpact> harmed(KubeWorkload workload, Harm.Kind... kinds) {
      Harm.Subject subject = workload.subject();
      return harms.stream()
          .filter(harm -> harm.subject().equals(subject) && harm.is(kinds))
          .findFirst()
          .map(any -> watch.impact(workload));
    }

    /** Returns the harm if a workload has fewer ready pods in the end. */
    Optional<String> shortage(KubeWorkload workload) {
      return harmed(workload, Harm.Kind.REPLICAS)
          .map(
              impact ->
                  "%s stays at %s of %s: %s"
                      .formatted(
                          impact.name(),
                          impact.after(),
                          Prose.count(impact.before(), "pod"),
                          PodShortfalls.reason(after, workload).text()));
    }

    /** Returns the harm if a workload has no ready pod in the end. */
    Optional<String> outage(KubeWorkload workload) {
      return shortage(workload).filter(any -> after.ready(workload).isEmpty());
    }

    /** Returns the harm if none of a workload's pods is ready for a while. */
    Optional<String> gap(KubeWorkload workload) {
      return harmed(workload, Harm.Kind.GAP, Harm.Kind.REPLICAS)
          .filter(WorkloadImpact::hasGap)
          .map(WorkloadImpact::lowPoint);
    }

    /** Returns the harm if a workload's rollout has not finished. */
    Optional<String> unfinished(KubeWorkload workload) {
      return harmed(workload, Harm.Kind.PROGRESS, Harm.Kind.REPLICAS)
          .map(
              any -> "the rollout never finishes: " + PodShortfalls.reason(after, workload).text());
    }
  }

  /** Returns a trial in which nodes lose power and stay off. */
  static KubeTrial powerCut(Loss<Tree> loss, Function<KubeAftermath, Optional<String>> harm) {
    var crash = new NodeFault.Crash(Target.named(loss.nodes().stream().map(Tree::name).toList()));
    return new KubeTrial(
        "cut " + loss.name(),
        loss.name() + " loses power",
        run -> {
          if (run.scenario().steps().stream().noneMatch(step -> step.action().equals(crash))) {
            run.inject(crash);
          }
        },
        harm);
  }

  /** Returns a trial in which a workload's pods are replaced, as by any change of its template. */
  static KubeTrial rollout(KubeWorkload workload, Function<KubeAftermath, Optional<String>> harm) {
    return new KubeTrial(
        "rollouts",
        workload.label() + " is updated",
        run -> type(run, KubectlRemedies.on(workload, "rollout", "restart")),
        harm);
  }

  /**
   * Runs a kubectl command, without waiting for its effect.
   *
   * @throws RehearsalException if it is rejected
   */
  static void type(KubeRehearsal run, List<String> words) {
    CommandEnd end = run.type(words);
    if (end.exitCode() != 0) {
      // The server's message may quote the object.
      throw new RehearsalException("the copy rejects kubectl " + words.get(0) + " " + words.get(1));
    }
  }
}
