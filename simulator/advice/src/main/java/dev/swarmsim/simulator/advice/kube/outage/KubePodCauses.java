package dev.swarmsim.simulator.advice.kube.outage;

import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.PROBE_KILL;
import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.container;
import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.evidence;
import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.reason;
import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.outage.OutageTimeline;
import dev.swarmsim.simulator.advice.outage.RealEvent;
import dev.swarmsim.simulator.scenario.ContainerFault;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeSet;

/**
 * Turns the real events of a workload's pods into an outage's timeline: the effects that were seen,
 * and the steps that reproduce what happened to the imported pods.
 */
record KubePodCauses(
    Tree workload,
    List<PodHistory> pods,
    KubeReleases releases,
    KubeNodeCauses nodes,
    OutageTimeline outage,
    List<PodStep> steps) {
  /** A step for the pod of an event. The verb is one of kubectl, or "die" for that fault. */
  record PodStep(long nanos, RealEvent event, String verb, String argument) {
    boolean resembles(PodStep other) {
      return argument.equals(other.argument) && Math.abs(nanos - other.nanos) < 15 * SECOND_NANOS;
    }
  }

  void addAll(List<RealEvent> events) {
    var warned = new TreeSet<String>();
    for (RealEvent event : events) {
      if (KubeEventKind.WARNING.has(event)
          && !event.kind().startsWith("Pod ")
          && warned.add(event.kind() + event.object())) {
        outage.seen(event, workload.key(), reason(event), true, false, Optional.empty());
      }
    }
    for (PodHistory pod : pods) {
      if (!pod.imported.isEmpty() && !Pods.isReady(pod.imported) && pod.isSick()) {
        outage.omit("pods that were already failing in the import", pod.key);
        continue;
      }
      // Nodes that joined after the import are not in the copy, so skip their daemon pods.
      if (!workload.text("kind").equals("DaemonSet")
          || pod.events.stream().allMatch(nodes::knowsKubelet)) {
        addEffects(pod);
      }
      // The simulation gives other names to later pods, so no step can name them.
      if (!pod.imported.isEmpty() && !pod.isNew()) {
        addSickness(pod);
        addDeletion(pod);
      }
    }
    while (!steps.isEmpty()) {
      List<PodStep> alike = steps.stream().filter(steps.getFirst()::resembles).toList();
      steps.removeIf(alike.getFirst()::resembles);
      // A fault that hit all replicas would also hit those that a remedy adds, so one step
      // targets the whole workload.
      boolean all =
          alike.stream().map(step -> step.event().object()).distinct().count()
                  == workload.count("spec.replicas")
              && workload.has("spec.selector.matchLabels");
      alike.subList(0, all ? 1 : alike.size()).forEach(step -> add(step, all));
    }
  }

  private void addEffects(PodHistory pod) {
    var reasons = new TreeSet<String>();
    boolean killed = pod.first(PROBE_KILL).isPresent();
    for (RealEvent warning : pod.warnings()) {
      if (warning.sinceNanos() < outage.span().fromNanos()
          && !KubeEventKind.POD_LOST.has(warning)) {
        outage.doubt(
            "the warning %s of %s began before the replay, at %s"
                .formatted(reason(warning), pod.key, RealEvent.date(warning.sinceNanos())));
      }
      if (KubeEventKind.POD_LOST.has(warning) || reasons.add(reason(warning))) {
        Optional<Long> until =
            KubeEventKind.PROBE_FAILED.has(warning) && !killed && pod.hasRecovered()
                ? Optional.of(pod.failures(".*").getLast().nanos())
                : Optional.empty();
        outage.seen(warning, workload.key(), reason(warning), true, true, until);
      }
    }
    // Only the first restart of a loop is compared, because real and simulated times drift
    // apart.
    boolean loops = killed || pod.crashes();
    String main = workload.trees("spec.template.spec.containers").getFirst().text("name");
    pod.all(KubeEventKind.STARTED).stream()
        .filter(start -> container(start).equals(main) && (pod.isNew() || !killed))
        .limit(loops ? 1 : Long.MAX_VALUE)
        .forEach(this::addNormal);
    pod.first(loops ? PROBE_KILL : KubeEventKind.STOPPED)
        .filter(this::isOfWorkingNode)
        .ifPresent(this::addNormal);
    if (pod.isSick() && !workload.text("kind").equals("StatefulSet")) {
      pod.deletion.ifPresent(this::addNormal);
    }
  }

  private void addNormal(RealEvent event) {
    outage.seen(
        event,
        workload.key(),
        reason(event),
        false,
        event.kind().startsWith("Pod "),
        Optional.empty());
  }

  private boolean isOfWorkingNode(RealEvent event) {
    return !nodes.isFailing(KubeEventKind.kubelet(event), event.nanos());
  }

  private void addSickness(PodHistory pod) {
    if (pod.crashes()) {
      List<RealEvent> backOffs = pod.all(KubeEventKind.CRASH_LOOP);
      RealEvent first = backOffs.getFirst();
      annotate(first.nanos() - 4 * SECOND_NANOS, first, SimAnnotations.EXITS, "=1");
      die(first);
      if (PodHistory.count(pod.warnings()) >= PodHistory.BURST) {
        outage.doubt(
            "the kubelet dropped events of "
                + pod.key
                + ", so the end of its crash loop is not known");
      }
      // A start that no back-off follows has succeeded.
      pod.starts(first).stream()
          .filter(start -> start.nanos() > backOffs.getLast().nanos())
          .findFirst()
          .ifPresent(start ->
              annotate(start.nanos() - 8 * SECOND_NANOS, start, SimAnnotations.EXITS, "-"));
    } else if (!pod.failures(".*").isEmpty()) {
      addFailingProbe(pod, pod.failures(".*"));
    } else {
      pod.all(KubeEventKind.STARTED).stream()
          .filter(start ->
              isOfWorkingNode(start)
                  && start.nanos() < pod.endNanos()
                  && Pods.isReady(pod.imported))
          .forEach(this::die);
    }
  }

  private void addFailingProbe(PodHistory pod, List<RealEvent> failures) {
    RealEvent first = failures.getFirst();
    RealEvent last = failures.getLast();
    long periodNanos = pod.periodNanos(first);
    boolean killed = pod.first(PROBE_KILL).isPresent();
    if (!killed
        && (last.nanos() - first.sinceNanos()) / periodNanos > PodHistory.count(failures) * 3 / 2) {
      outage.doubt("the events do not show each time at which the probe of " + pod.key + " failed");
    }
    annotate(
        first.nanos() - periodNanos / 2,
        first,
        SimAnnotations.HEALTH,
        "=" + pod.failingProbes() + "fails");
    boolean restarted =
        pod.starts(last).stream().anyMatch(start -> start.nanos() > last.nanos() - periodNanos);
    if (restarted || pod.hasRecovered()) {
      annotate(last.nanos() + periodNanos / 2 + SECOND_NANOS, last, SimAnnotations.HEALTH, "-");
    } else if (pod.endNanos() > last.nanos() + 2 * periodNanos) {
      outage.doubt(
          "no event shows whether the probe of %s passed again after %s; if it did, add a step that removes the annotation"
              .formatted(pod.key, RealEvent.date(last.nanos())));
    }
  }

  private void die(RealEvent event) {
    steps.add(new PodStep(event.nanos() - 2 * SECOND_NANOS, event, "die", ""));
  }

  private void annotate(long nanos, RealEvent event, String key, String change) {
    steps.add(new PodStep(nanos, event, "annotate", key + "." + container(event) + change));
  }

  private void add(PodStep step, boolean all) {
    RealEvent event = step.event();
    String guess = "guess: no event says why this happened to " + (all ? "all pods" : "the pod");
    if (step.verb().equals("die")) {
      var fault = new ContainerFault.Die(List.of(all ? workload.key() : event.object()), 1);
      outage.fault(step.nanos(), event.object(), fault, event, evidence(event), guess);
      return;
    }
    var selector = new StringJoiner(",", "--selector=", "");
    workload
        .tree("spec.selector.matchLabels")
        .forEach((key, value) -> selector.add(key + "=" + value));
    String target = all ? selector.toString() : event.object().replaceFirst(".*/", "");
    List<String> words =
        List.of(step.verb(), "pod", target, step.argument(), "-n", workload.namespace());
    outage.command(step.nanos(), words, event, evidence(event), guess);
  }

  /** Infers a deletion, which has no event: the pod stops without a reason, and is replaced. */
  private void addDeletion(PodHistory pod) {
    Optional<RealEvent> stop =
        pod.first(KubeEventKind.STOPPED).filter(this::isOfWorkingNode).filter(nodes::isUnexplained);
    if (stop.isEmpty()
        || releases.any()
        || pod.warning(KubeEventKind.WARNING).isPresent()
        || pod.first(KubeEventKind.DISPLACED).isPresent()) {
      return;
    }
    long nanos = stop.get().nanos();
    if (pods.stream()
        .anyMatch(next -> next.isNew() && next.firstNanos() > nanos - 5 * SECOND_NANOS)) {
      steps.add(new PodStep(nanos, stop.get(), "delete", "--wait=false"));
    }
  }
}
