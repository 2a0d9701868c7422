package dev.swarmsim.simulator.advice.kube.harm;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.harm.Judge;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.NodeDrain;
import dev.swarmsim.simulator.advice.kube.rehearsal.UserWrite;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadImpact;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.advice.plan.Rollout;
import dev.swarmsim.simulator.kube.imported.DerivedSecret;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Observes a cluster at the start of a watch, and now that it is at rest. */
public final class KubeObservations {
  /** What has the quorum. */
  public static final String CONTROL = "etcd";

  private static final String PAUSED = "it is paused; kubectl rollout resume continues it";

  private final KubeRehearsal run;
  private final WorkloadWatch watch;
  private final KubeState before;
  private final KubeState after;
  private final KubeUnknowns unknowns;
  private final KubeDeletions deletions;
  private final List<Observation> earlier = new ArrayList<>();
  private Optional<String> withoutQuorum = Optional.empty();
  private Collection<String> lostZones = List.of();

  /** Present for a plan. */
  private Optional<List<Observation>> routeGaps = Optional.empty();

  private List<CustomRoute> customRoutes = List.of();

  public KubeObservations(KubeRehearsal run, WorkloadWatch watch) {
    this.run = run;
    this.watch = watch;
    this.before = watch.before();
    this.after = run.state();
    this.unknowns = run.unknowns();
    this.deletions = new KubeDeletions(before, after, watch.writes(), unknowns);
  }

  /**
   * Adds what was seen between the steps.
   *
   * @param node one that was down while there was no quorum
   */
  public KubeObservations between(Optional<String> node, List<Observation> seen) {
    withoutQuorum = node;
    earlier.addAll(seen);
    return this;
  }

  /** Adds what only a plan follows: its services over time, and the custom resources. */
  public KubeObservations withRoutes(RouteWatch measured, List<CustomRoute> custom) {
    routeGaps = Optional.of(measured.gaps());
    customRoutes = custom;
    return this;
  }

  /** Names the zones in which no node can be added. */
  public KubeObservations withoutZones(Collection<String> zones) {
    lostZones = zones;
    return this;
  }

  /**
   * Returns the harms. If pods have to be replaced for that, it is done in a repetition of the run.
   */
  public List<Harm> harms() {
    return harms(() -> run.reopen(run.scenario()));
  }

  private List<Harm> harms(Supplier<KubeRehearsal> spare) {
    List<Observation> seen = evident();
    if (after.hasQuorum()) {
      Set<Harm.Subject> harmed =
          Judge.harms(seen).stream()
              .filter(harm -> harm.is(Harm.Kind.REPLICAS, Harm.Kind.PROGRESS))
              .map(Harm::subject)
              .collect(Collectors.toSet());
      seen.addAll(failedStarts(harmed, spare));
    }
    return Judge.harms(seen);
  }

  /**
   * Like {@link #harms()}, but it replaces the pods in the run itself, which is then of no further
   * use.
   */
  public List<Harm> finalHarms() {
    watch.close();
    return harms(() -> run);
  }

  /** Returns the harms that show without a new pod. */
  public List<Harm> evidentHarms() {
    return Judge.harms(evident());
  }

  private List<Observation> evident() {
    var seen = new ArrayList<>(earlier);
    seen.add(
        new Observation.Control(CONTROL, before.hasQuorum(), withoutQuorum, after.hasQuorum()));
    Set<String> changed = before.namespacesThatDiffer(after);
    var touched = new LinkedHashSet<>(before.workloads());
    touched.addAll(after.workloads());
    touched.removeIf(one -> !changed.contains(one.namespace()) || !isTouched(one));
    touched.forEach(one -> seen.add(replicas(one)));
    var data = new KubeData(before, run.assumptions());
    touched.stream().filter(deletions::isRemoved).forEach(one -> seen.addAll(data.ofRemoved(one)));
    seen.addAll(data.until(after, touched.stream().map(watch::impact).toList()));
    if (after.hasQuorum()) {
      var routes = new KubeRoutes(before, unknowns);
      Predicate<KubeWorkload> gone = one -> deletions.isRemoved(one) || wasCrashing(one);
      seen.addAll(routes.until(after, changed::contains, gone));
      customRoutes.forEach(route -> seen.addAll(routes.ofCustom(route, after, gone)));
      routeGaps.ifPresent(gaps -> {
        seen.addAll(gaps);
        seen.addAll(routes.ofJobs(after, changed::contains));
      });
      seen.addAll(deletions.observations());
      seen.addAll(earlier.isEmpty() ? evictions() : List.of());
    }
    return seen;
  }

  /** A pod in a crash loop may have been ready by chance. */
  private boolean wasCrashing(KubeWorkload workload) {
    return !before.ready(workload).isEmpty()
        && before.ready(workload).stream().allMatch(unknowns::keepsFailing);
  }

  /** Jobs, single pods that end, and pods in a crash loop come and go without any event. */
  private boolean isTouched(KubeWorkload workload) {
    Tree now = after.object(workload);
    List<Tree> pods = before.pods(workload);
    if (workload.is(ApiKind.POD) && Pods.phase(now).equals("Succeeded") && !now.isDeleting()) {
      return false;
    } else if (!now.tree("spec").equals(before.object(workload).tree("spec"))) {
      return true;
    }
    return !workload.isJob()
        && !(pods.stream().anyMatch(unknowns::keepsFailing)
            && pods.size() == after.pods(workload).size()
            && pods.stream()
                .allMatch(pod ->
                    after
                            .version(ApiKind.POD, pod)
                            .filter(one -> one.isDeleting() == pod.isDeleting())
                            .isPresent()
                        && after.isUp(Pods.node(pod)) == before.isUp(Pods.node(pod)))
            && watch.impact(workload).stopped().stream().allMatch(unknowns::keepsFailing));
  }

  private Observation.Replicas replicas(KubeWorkload workload) {
    Observation.Level old = PodLevels.of(before, workload);
    boolean removed = deletions.isRemoved(workload);
    WorkloadImpact impact = watch.impact(workload);
    // Earlier steps may have taken pods that the real controller had replaced.
    boolean gap = impact.hasGap() && impact.before() >= unknowns.importedPods(before, workload);
    return new Observation.Replicas(
        workload.subject(),
        workload.is(ApiKind.DAEMON_SET) && !removed,
        old,
        level(workload),
        isUpdated(workload),
        gap ? impact.gap() : OptionalLong.empty(),
        () -> reason(workload));
  }

  private Observation.Level level(KubeWorkload workload) {
    if (deletions.isRemoved(workload)) {
      return Observation.Level.ABSENT;
    }
    Observation.Level now = PodLevels.of(after, workload);
    // Without a template, nothing says how many pods there should be but how many there were.
    int desired =
        after.object(workload).has("spec.template")
                || workload.isJob()
                || workload.is(ApiKind.DAEMON_SET)
            ? now.desired()
            : Math.max(now.desired(), before.desired(workload));
    return new Observation.Level(
        now.ready(), desired, now.complete() && now.ready() >= desired && !isPaused(workload));
  }

  private boolean isUpdated(KubeWorkload workload) {
    Tree now = after.object(workload);
    return (PodLevels.rolls(now) || now.flag("spec.paused"))
        && !now.tree("spec.template").equals(before.object(workload).tree("spec.template"));
  }

  private boolean isPaused(KubeWorkload workload) {
    return after.object(workload).flag("spec.paused") && isUpdated(workload);
  }

  private Harm.Reason reason(KubeWorkload workload) {
    if (isPaused(workload) && PodLevels.of(after, workload).complete()) {
      return Harm.Reason.of(HarmCause.PAUSED, PAUSED);
    }
    return withSecrets(PodReplacements.reason(after, workload, unknowns, lostZones));
  }

  /** The real cluster may have a secret that the copy lacks, unless the event has written it. */
  private Harm.Reason withSecrets(Harm.Reason reason) {
    if (!reason.is(HarmCause.SECRET)) {
      return reason;
    }
    for (UserWrite write : watch.writes()) {
      var written = new Harm.Subject("secret", write.request().namespace() + "/" + write.name());
      if (write.request().kind() == ApiKind.SECRET
          && reason.named().contains(written)
          && !DerivedSecret.isStandIn(write.result().body())) {
        return reason;
      }
    }
    return reason.dependingOn(unknowns.unread().anywhere(ApiKind.SECRET).stream().findFirst());
  }

  /** Returns how the rollout of a workload has ended. */
  public Rollout rollout(KubeWorkload workload) {
    WorkloadImpact impact = watch.impact(workload);
    int desired = deletions.isRemoved(workload) ? 0 : after.desired(workload);
    boolean untouched =
        impact.durationNanos() == 0
            && after.object(workload).tree("spec").equals(before.object(workload).tree("spec"));
    if (untouched || level(workload).complete() || (workload.is(ApiKind.POD) && desired == 0)) {
      return new Rollout(impact, desired, 0, Rollout.Ending.CONVERGED, Harm.Reason.NONE);
    }
    List<Tree> waiting = PodLevels.waiting(after, workload);
    int pending = (int) waiting.stream().filter(pod -> Pods.node(pod).isEmpty()).count();
    Harm.Reason reason = reason(workload);
    Rollout.Ending ending =
        reason.is(HarmCause.PAUSED) ? Rollout.Ending.PAUSED : Rollout.Ending.UNFINISHED;
    if (!waiting.isEmpty()) {
      ending = pending > 0 ? Rollout.Ending.PENDING : Rollout.Ending.FAILING;
    }
    return new Rollout(impact, desired, pending, ending, reason);
  }

  /** Returns the pods that a drain has tried to evict, and that are still there. */
  public List<Observation> evictions() {
    return watch.writes().stream()
        .filter(UserWrite::isEviction)
        .flatMap(write -> after.version(ApiKind.POD, write.before()).stream())
        .distinct()
        .map(pod -> NodeDrain.blocker(after, pod))
        .<Observation>map(blocker ->
            new Observation.Waiting(
                "drain",
                after.workload(blocker.pod()).subject(),
                blocker
                    .reason()
                    .dependingOn(
                        run.doubts().stream()
                            .findFirst()
                            .or(() -> unknowns.ofBlocker(after, blocker)))))
        .toList();
  }

  /**
   * Replaces a pod of each workload that the event may concern, and where that fails, also without
   * the event.
   */
  private List<Observation> failedStarts(Set<Harm.Subject> harmed, Supplier<KubeRehearsal> spare) {
    Predicate<KubeWorkload> concerned = concerned();
    var earlierPlaces = new NextPlaces(before.objects());
    var places = new NextPlaces(after.objects());
    var chosen = new TreeMap<KubeWorkload, String>();
    for (KubeWorkload workload : after.workloads()) {
      if (harmed.contains(workload.subject())
          || deletions.isRemoved(workload)
          || !PodReplacements.appliesTo(after, workload, unknowns)) {
        continue;
      }
      List<Tree> ready = after.ready(workload);
      Optional<NextPlaces.Homeless> homeless = places.of(after.object(workload), ready);
      if (homeless.isPresent()
          && earlierPlaces.of(before.object(workload), before.ready(workload)).isEmpty()) {
        chosen.put(workload, homeless.get().pod().name());
      } else if (concerned.test(workload)) {
        chosen.put(workload, ready.isEmpty() ? "" : ready.get(run.number() % ready.size()).name());
      }
    }
    Map<KubeWorkload, Harm.Reason> failed = PodReplacements.attempt(spare, chosen, lostZones);
    chosen
        .keySet()
        .removeIf(
            one -> !failed.containsKey(one) || !PodReplacements.appliesTo(before, one, unknowns));
    Set<KubeWorkload> failedBefore =
        PodReplacements.attempt(() -> run.reopen(watch.start()), chosen, List.of()).keySet();
    return failed.keySet().stream()
        .<Observation>map(one ->
            new Observation.FailedStart(
                one.subject(), "pod", !failedBefore.contains(one), withSecrets(failed.get(one))))
        .toList();
  }

  /**
   * Returns whether a write can have changed how a workload's pods are admitted, started or
   * reached. Nodes and other workloads change only their places, and the room of a cron job in its
   * quota.
   */
  private Predicate<KubeWorkload> concerned() {
    var written = new HashSet<KubeWorkload>();
    var namespaces = new HashSet<String>();
    for (UserWrite write : watch.writes()) {
      ApiKind kind = write.request().kind();
      if (!write.result().succeeded()
          || write.isEviction()
          || kind == ApiKind.NODE
          || kind == ApiKind.BUDGET
          || kind == ApiKind.AUTOSCALER) {
        continue;
      }
      if (kind == ApiKind.POD || KubeWorkload.KINDS.contains(kind)) {
        written.add(
            KubeWorkload.of(
                kind,
                write.before().isEmpty() ? write.result().body() : write.before(),
                after.objects()));
      } else {
        namespaces.add(kind == ApiKind.NAMESPACE ? write.name() : write.request().namespace());
      }
    }
    return one ->
        namespaces.contains("")
            || namespaces.contains(one.namespace())
            || (written.contains(one) && (one.isJob() || watch.impact(one).started().isEmpty()))
            || (one.is(ApiKind.CRON_JOB) && !quotas(before, one).equals(quotas(after, one)));
  }

  private static List<Tree> quotas(KubeState state, KubeWorkload workload) {
    return state.objects().in(ApiKind.QUOTA, workload.namespace()).stream()
        .map(quota -> quota.tree("status"))
        .toList();
  }
}
