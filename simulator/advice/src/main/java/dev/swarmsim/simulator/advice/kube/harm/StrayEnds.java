package dev.swarmsim.simulator.advice.kube.harm;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds <em>stray</em> endpoints of one service: those that a change has added, and that will not
 * respond as the others do. An example is a selector that now also matches another workload.
 *
 * <p>The pods' programs are not run, and pods need not declare their ports. So an endpoint counts
 * as working unless it differs from the service's other endpoints, old or new.
 */
final class StrayEnds {
  private final KubeState before;
  private final KubeUnknowns unknowns;

  /** Empty if the service is new. */
  private final Tree oldService;

  private final List<ServiceEnd> old;
  private final Set<String> oldTargets;
  private final Set<KubeWorkload> oldWorkloads;

  /**
   * @param old the endpoints of all ports of the service before the change
   */
  StrayEnds(KubeState before, KubeUnknowns unknowns, Tree oldService, List<ServiceEnd> old) {
    this.before = before;
    this.unknowns = unknowns;
    this.oldService = oldService;
    this.old = samples(old);
    this.oldTargets = this.old.stream().map(ServiceEnd::target).collect(Collectors.toSet());
    this.oldWorkloads = this.old.stream().map(ServiceEnd::workload).collect(Collectors.toSet());
  }

  /** Returns one endpoint for each workload and set of ports, since their pods are judged alike. */
  static List<ServiceEnd> samples(List<ServiceEnd> ends) {
    var seen = new HashSet<List<Object>>();
    return ends.stream()
        .filter(end -> seen.add(List.of(end.workload(), end.target(), end.declared())))
        .toList();
  }

  /**
   * Returns why requests to an endpoint fail; empty if it counts as working.
   *
   * @param all the {@link #samples} of all ports of the service now
   */
  Optional<Harm.Reason> of(ServiceEnd end, List<ServiceEnd> all) {
    Optional<Harm.Reason> foreign = ofNewcomer(end, all);
    if (foreign.isPresent()) {
      return foreign;
    }
    if (end.isDeclared() || end.declared().isEmpty()) {
      return Optional.empty();
    } else if (oldTargets.contains(end.target())) {
      return withdrawn(end);
    }
    // A port that is added beside the old ones breaks no existing client.
    return all.stream().map(ServiceEnd::target).toList().containsAll(oldTargets)
        ? Optional.empty()
        : Optional.of(
            Harm.Reason.of(
                "it now leads to the port %s, which its pods do not declare"
                    .formatted(end.target())));
  }

  /** Like {@link #of}, but only for a workload that the service did not select before. */
  Optional<Harm.Reason> ofNewcomer(ServiceEnd end, List<ServiceEnd> all) {
    if (!isNewcomer(end.workload())) {
      return Optional.empty();
    }
    return all.stream()
        .filter(other -> other.target().equals(end.target()))
        .filter(other -> !other.workload().equals(end.workload()))
        .flatMap(other -> beside(end, other).stream())
        .findFirst();
  }

  /**
   * Returns whether the service did not select a workload before. The old endpoints alone do not
   * show that: a job, or a workload without a ready pod, may have been selected and had no
   * endpoint.
   */
  private boolean isNewcomer(KubeWorkload workload) {
    Tree object = before.object(workload);
    Tree template = KubeWorkload.template(object);
    boolean wasSelected =
        !object.isEmpty()
            && oldService.has("spec.selector")
            && Selector.ofLabels(oldService.tree("spec.selector")).matches(template.labels());
    return !wasSelected && !oldWorkloads.contains(workload);
  }

  /** Judges the endpoint of a newly selected workload by that of another one on the same port. */
  private Optional<Harm.Reason> beside(ServiceEnd end, ServiceEnd other) {
    String pods = "it also selects the pods of " + end.workload().label();
    if (other.isDeclared() && !end.isDeclared()) {
      Harm.Reason reason =
          Harm.Reason.of(
              HarmCause.ENDPOINTS, pods + ", which do not declare the port " + end.target());
      return Optional.of(end.declared().isEmpty() ? doubtful(reason, end) : reason);
    }
    // With the same image, it is a canary or another variant of the same program.
    return oldWorkloads.contains(other.workload())
            && Collections.disjoint(programs(end), programs(other))
        ? Optional.of(
            doubtful(Harm.Reason.of(HarmCause.ENDPOINTS, pods + ", which run another image"), end))
        : Optional.empty();
  }

  /**
   * Reports an endpoint whose pod no longer declares the target port. The harm is only a doubt,
   * since the manifest may merely have corrected a declaration.
   */
  private Optional<Harm.Reason> withdrawn(ServiceEnd end) {
    if (old.stream().noneMatch(one -> one.target().equals(end.target()) && one.isDeclared())
        || old.stream()
            .anyMatch(one ->
                one.workload().equals(end.workload())
                    && one.target().equals(end.target())
                    && !one.isDeclared())) {
      return Optional.empty();
    }
    String text =
        "it leads to the port %s, which the pods of %s do not declare as the earlier ones did"
            .formatted(end.target(), end.workload().label());
    Harm.Reason reason = doubtful(Harm.Reason.of(text), end);
    unknowns.likelyHarm(
        reason.doubt().orElseThrow(),
        "Requests to the service %s fail. Change its targetPort %s; the new pods declare %s."
            .formatted(oldService.key(), end.port(), Prose.list(end.declared())));
    return Optional.of(reason);
  }

  private static Harm.Reason doubtful(Harm.Reason reason, ServiceEnd end) {
    return reason.dependingOn(
        Optional.of(
            "what %s serves on the port %s".formatted(end.workload().label(), end.target())));
  }

  /** Returns the last part of the name of each image that may serve the port, without its tag. */
  private static Set<String> programs(ServiceEnd end) {
    return Pods.lastingContainers(end.pod())
        .map(container -> container.text("image").replaceAll("^[^@]*/|[:@][^/]*$", ""))
        .collect(Collectors.toSet());
  }
}
