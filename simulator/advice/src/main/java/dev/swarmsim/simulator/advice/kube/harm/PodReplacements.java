package dev.swarmsim.simulator.advice.kube.harm;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.PlacementModel;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.PodShortfalls;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tries whether new pods work: it deletes one pod of each workload, and starts a job of each cron
 * job.
 */
public final class PodReplacements {
  /** The most workloads that {@link #ofAll} tries. */
  public static final int MAX_WORKLOADS = 300;

  /** Up to this many workloads take turns. More are replaced together. */
  private static final int MAX_TURNS = 6;

  private final KubeRehearsal run;
  private final NextPlaces places;
  private final Collection<String> lostZones;
  private final Map<KubeWorkload, Harm.Reason> failed = new TreeMap<>();

  private PodReplacements(KubeRehearsal run, Collection<String> lostZones) {
    this.run = run;
    this.places = new NextPlaces(run.state().objects());
    this.lostZones = lostZones;
  }

  /** Returns whether a workload works now, and would get a new pod. */
  public static boolean appliesTo(KubeState state, KubeWorkload workload, KubeUnknowns unknowns) {
    Tree object = state.object(workload);
    if (workload.isJob()) {
      return object.has("spec.jobTemplate")
          && !object.isDeleting()
          && !object.flag("spec.suspend")
          && !object.flag("spec.jobTemplate.spec.suspend");
    }
    return object.has("spec.template")
        && !object.isDeleting()
        && !state.ready(workload).isEmpty()
        && state.ready(workload).stream()
            .noneMatch(pod -> unknowns.keepsFailing(pod) || PlacementModel.isPlaceholder(pod));
  }

  /**
   * Returns the workloads that get new pods. The namespaces take turns, since most causes concern a
   * whole one.
   */
  public static List<KubeWorkload> candidates(KubeState state, KubeUnknowns unknowns) {
    var counts = new HashMap<String, Integer>();
    var ranks = new LinkedHashMap<KubeWorkload, Integer>();
    state.workloads().stream()
        .filter(one -> appliesTo(state, one, unknowns))
        .forEachOrdered(one -> ranks.put(one, counts.merge(one.namespace(), 1, Integer::sum)));
    return ranks.keySet().stream().sorted(Comparator.comparing(ranks::get)).toList();
  }

  /** Tries some of the {@link #candidates}, and returns why each one fails that does. */
  public static Map<KubeWorkload, Harm.Reason> ofAll(
      Supplier<KubeRehearsal> run, List<KubeWorkload> workloads) {
    var chosen = new TreeMap<KubeWorkload, String>();
    workloads.forEach(one -> chosen.put(one, ""));
    return attempt(run, chosen, List.of());
  }

  /**
   * Returns why each workload fails that does.
   *
   * @param run supplies a run to change; not called without a workload
   * @param chosen the name of the pod to replace, if the workload has it
   */
  static Map<KubeWorkload, Harm.Reason> attempt(
      Supplier<KubeRehearsal> run,
      SortedMap<KubeWorkload, String> chosen,
      Collection<String> lostZones) {
    if (chosen.isEmpty()) {
      return Map.of();
    }
    var trial = new PodReplacements(run.get(), lostZones);
    var turns = new TreeMap<Integer, Map<KubeWorkload, String>>();
    var counts = new HashMap<String, Integer>();
    // Cron jobs go first, and those that share a quota one by one: they need room that no pod has
    // left.
    chosen.forEach((workload, pod) -> {
      boolean limited =
          !trial.run.state().objects().in(ApiKind.QUOTA, workload.namespace()).isEmpty();
      int turn =
          workload.isJob()
              ? -(limited ? counts.merge(workload.namespace(), 1, Integer::sum) : 1)
              : (chosen.size() <= MAX_TURNS ? turns.size() : 0);
      turns.computeIfAbsent(turn, _ -> new TreeMap<>()).put(workload, pod);
    });
    turns.forEach((turn, some) -> {
      if (turn < 0) {
        trial.startJobs(some.keySet());
      } else {
        trial.replacePods(some);
      }
    });
    return trial.failed;
  }

  private void replacePods(Map<KubeWorkload, String> chosen) {
    KubeState before = run.state();
    var old = new TreeMap<KubeWorkload, Tree>();
    chosen.forEach((workload, name) ->
        before.ready(workload).stream()
            .max(Comparator.comparing(pod -> pod.name().equals(name)))
            .ifPresent(pod -> old.put(workload, pod)));
    old.values().stream()
        .collect(Collectors.groupingBy(Tree::namespace, TreeMap::new, Collectors.toList()))
        .forEach((namespace, pods) ->
            run.type(
                Stream.concat(
                        Stream.of("delete", "pod", "--wait=false", "-n", namespace),
                        pods.stream().map(Tree::name))
                    .toList()));
    run.settle();
    KubeState after = run.state();
    var routesBefore = new KubeRoutes(before, run.unknowns());
    var routes = new KubeRoutes(after, run.unknowns());
    old.forEach((workload, pod) -> {
      Observation.Level now = PodLevels.of(after, workload);
      if (now.ready()
          < Math.min(PodLevels.of(before, workload).ready(), Math.max(1, now.desired()))) {
        fail(before, workload, workload, pod);
      } else {
        after.ready(workload).stream()
            .filter(next -> !before.has(ApiKind.POD, next))
            .findFirst()
            .flatMap(next -> routesBefore.missing(pod, routes, next))
            .ifPresent(reason -> failed.put(workload, reason));
      }
    });
  }

  private void startJobs(Set<KubeWorkload> cronJobs) {
    var jobs = new TreeMap<KubeWorkload, Tree>();
    KubeState before = run.state();
    for (KubeWorkload cron : cronJobs) {
      Tree job =
          ApiKind.JOB
              .typed(ApiKind.JOB.named(cron.namespace(), cron.name() + "-swarmsim"))
              .put(
                  "spec",
                  before
                      .object(cron)
                      .tree("spec.jobTemplate.spec")
                      .without("ttlSecondsAfterFinished")
                      .without("activeDeadlineSeconds"));
      // The log of a run would print standard input, with any private value in it.
      String file = "jobs/" + job.key() + ".json";
      if (run.kubectl(List.of("create", "-f", file), Map.of(file, job.toString())).exitCode()
          == 0) {
        jobs.put(cron, job);
      } else {
        failed.put(cron, Harm.Reason.of("the API server rejects its jobs"));
      }
    }
    run.settle();
    KubeState after = run.state();
    jobs.forEach((cron, job) -> {
      var own = new KubeWorkload(ApiKind.JOB.kind(), job.namespace(), job.name());
      if (after.objects().ownedBy(ApiKind.POD, after.object(own).uid()).stream()
          .allMatch(pod -> Pods.phase(pod).equals("Pending"))) {
        fail(before, cron, own, Tree.EMPTY);
      }
    });
    jobs.values()
        .forEach(job ->
            run.type(List.of("delete", "job", job.name(), "--wait=false", "-n", job.namespace())));
    run.settle();
  }

  /**
   * Records a failure, unless it is due to the trial itself or to the scheduler's luck: another new
   * pod has taken the room, or a shared disk is on another node.
   */
  private void fail(KubeState before, KubeWorkload workload, KubeWorkload owner, Tree old) {
    KubeState state = run.state();
    // A pod that was waiting before says nothing of the new one.
    Harm.Reason reason =
        PodLevels.waiting(state, owner).stream()
            .filter(pod ->
                state.isUp(Pods.node(pod))
                    && before.version(ApiKind.POD, pod).map(Pods::node).orElse("").isEmpty())
            .findFirst()
            .map(pod -> PodShortfalls.unready(state, pod))
            .orElseGet(() -> reason(state, owner, run.unknowns(), lostZones));
    boolean crowdedOut =
        reason.cause().isUnplaced()
            && state.pending(owner).stream().anyMatch(pod -> places.refusal(old, pod).isEmpty());
    if (!crowdedOut && !reason.is(HarmCause.DISK_IN_USE)) {
      failed.put(workload, reason);
    }
  }

  /**
   * Explains a workload that lacks pods. An operator that owns it may delete those that are stuck
   * on a lost node.
   */
  static Harm.Reason reason(
      KubeState state, KubeWorkload workload, KubeUnknowns unknowns, Collection<String> lostZones) {
    boolean stranded =
        state.pending(workload).isEmpty()
            && state.pods(workload).stream().anyMatch(pod -> !state.isUp(Pods.node(pod)));
    return PodShortfalls.reason(state, workload)
        .dependingOn(
            unknowns
                .ofShortfall(state, workload, lostZones)
                .or(() -> stranded ? unknowns.ofStranded(state.object(workload)) : Optional.empty())
                .filter(_ -> state.hasQuorum()));
  }
}
