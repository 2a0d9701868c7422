package dev.swarmsim.simulator.kube.survive;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.DiskUse;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.harm.Harm;
import dev.swarmsim.simulator.harm.Judge;
import dev.swarmsim.simulator.harm.Observation;
import dev.swarmsim.simulator.kube.harm.KubeObservations;
import dev.swarmsim.simulator.kube.harm.NextPlaces;
import dev.swarmsim.simulator.kube.harm.PodLevels;
import dev.swarmsim.simulator.kube.harm.PodReplacements;
import dev.swarmsim.simulator.kube.imported.GrowingGroups;
import dev.swarmsim.simulator.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.kube.rehearsal.PodShortfalls;
import dev.swarmsim.simulator.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.rehearsal.Pictures;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.survive.Loss;
import dev.swarmsim.simulator.survive.LossOutcome;
import dev.swarmsim.simulator.survive.LossRun;
import dev.swarmsim.simulator.survive.LossStudy;
import dev.swarmsim.simulator.text.Prose;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The failures of a Kubernetes cluster. A lost node is noticed after its grace period, and its pods
 * are evicted when their tolerations end. Only replica sets, replication controllers and jobs then
 * replace them.
 */
public final class KubeLosses implements LossStudy<Tree> {
  private static final long FORCED_DETACH_NANOS = 6 * Times.MINUTE;

  private final KubeRehearsal opened;
  private final KubeState before;
  private final KubeUnknowns unknowns;

  private final NextPlaces places;
  private final Set<KubeWorkload> replaceable;

  /** The workloads whose new pods fail even without a failure. */
  private final Map<KubeWorkload, Harm.Reason> failing;

  /** Replaces pods on another copy, since the scheduler alone does not know which of them start. */
  public KubeLosses(KubeRehearsal opened) {
    this(
        opened,
        PodReplacements.ofAll(
            opened::fresh,
            PodReplacements.candidates(opened.state(), opened.unknowns()).stream()
                .limit(PodReplacements.MAX_WORKLOADS)
                .toList()));
  }

  /** For a caller that knows whose new pods fail. */
  public KubeLosses(KubeRehearsal opened, Map<KubeWorkload, Harm.Reason> failing) {
    this.failing = failing;
    this.replaceable = Set.copyOf(PodReplacements.candidates(opened.state(), opened.unknowns()));
    this.places = new NextPlaces(opened.state().objects());
    this.opened = opened;
    this.before = opened.state();
    this.unknowns = opened.unknowns();
  }

  @Override
  public KubeRehearsal opened() {
    return opened;
  }

  @Override
  public KubeState state() {
    return before;
  }

  @Override
  public List<String> alreadyShort() {
    return before.workloads().stream()
        .filter(one -> before.isSteady(one) && before.ready(one).size() < before.desired(one))
        .map(KubeWorkload::label)
        .toList();
  }

  @Override
  public List<String> assumptions() {
    return replaceable.size() <= PodReplacements.MAX_WORKLOADS
        ? List.of()
        : List.of(
            "A new pod was tried for %s of %s. Except in the full runs, those of the others are assumed to start."
                .formatted(
                    PodReplacements.MAX_WORKLOADS, Prose.count(replaceable.size(), "workload")));
  }

  private static Set<String> names(Loss<Tree> loss) {
    return loss.nodes().stream().map(Tree::name).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the zones that a failure names. The zone of a single node still gets new ones. */
  public static List<String> zones(Loss<Tree> loss) {
    return loss.parts().stream()
        .filter(part -> part.startsWith("zone=") || part.startsWith(Nodes.ZONE + "="))
        .map(part -> part.substring(part.indexOf('=') + 1))
        .toList();
  }

  @Override
  public List<LossOutcome> outcomes(Loss<Tree> loss) {
    Set<String> lost = names(loss);
    boolean quorum =
        before.hasQuorum()
            && before.controlPlanes().stream().filter(lost::contains).count()
                <= before.spareManagers();
    var model = new Rescheduling(before, lost);
    var stuck = new TreeMap<KubeWorkload, String>();
    var gaps = new HashMap<KubeWorkload, Long>();
    Map<Boolean, List<Tree>> byEviction =
        new HashMap<>(Map.of(true, new ArrayList<>(), false, new ArrayList<>()));
    for (Tree node : loss.nodes()) {
      boolean tainted = quorum && !isSpared(node, lost);
      before.objects().podsOn(node.name()).stream()
          .filter(pod -> Pods.isActive(pod) && !KubeWorkload.isMirror(pod))
          .forEach(
              pod ->
                  byEviction
                      .get(tainted && PodShortfalls.toleratedNanos(pod).isPresent())
                      .add(pod));
    }
    for (Tree pod : byEviction.get(false)) {
      KubeWorkload workload = before.workload(pod);
      stuck.put(
          workload, quorum ? PodShortfalls.onLostNode(workload, pod) : PodShortfalls.NO_QUORUM);
    }
    var quotas = new QuotaRoom(before.objects(), byEviction.get(true));
    for (Tree pod : byEviction.get(true)) {
      KubeWorkload workload = before.workload(pod);
      QuotaRoom.Admission admission =
          obstacle(pod)
              .map(reason -> new QuotaRoom.Admission(Optional.of(reason), 0))
              .orElseGet(() -> quotas.admit(pod));
      model.evict(pod, admission.rejection().isEmpty());
      admission
          .rejection()
          .ifPresentOrElse(
              reason -> stuck.put(workload, reason),
              () ->
                  gaps.merge(
                      workload,
                      Nodes.GRACE_NANOS
                          + PodShortfalls.toleratedNanos(pod).orElseThrow()
                          + taintDelayNanos(pod, lost)
                          + admission.delayNanos()
                          + unknowns.startNanos(pod).orElse(0L),
                      Math::min));
    }
    Predicate<String> isUp = node -> before.isUp(node) && !lost.contains(node);
    if (quorum) {
      model.run();
      model.add(unknowns.additions(model.objects(), model.objects().podsOn(""), isUp));
    }
    Map<KubeWorkload, List<Tree>> created =
        model.replacements().stream()
            .collect(Collectors.groupingBy(before::workload, TreeMap::new, Collectors.toList()));
    var seen = new ArrayList<Observation>();
    seen.add(
        new Observation.Control(
            KubeObservations.CONTROL, before.hasQuorum(), Optional.empty(), quorum));
    var remaining = new NextPlaces(model.objects());
    var interrupted = new HashSet<KubeWorkload>();
    for (KubeWorkload workload : before.workloads()) {
      List<Tree> ready = before.ready(workload);
      List<Tree> fresh = created.getOrDefault(workload, List.of());
      List<Tree> kept =
          ready.stream()
              .filter(
                  pod ->
                      !lost.contains(Pods.node(pod))
                          && model.objects().find(ApiKind.POD, pod.key()).isPresent())
              .toList();
      List<Tree> placed =
          fresh.stream()
              .filter(pod -> !Pods.node(pod).isEmpty() && !lost.contains(Pods.node(pod)))
              .filter(pod -> lostHolder(pod, lost).isEmpty())
              .toList();
      fresh.forEach(
          pod ->
              lostHolder(pod, lost)
                  .ifPresent(node -> stuck.put(workload, PodShortfalls.diskOnLostNode(node))));
      Optional<Tree> pending = fresh.stream().filter(pod -> Pods.node(pod).isEmpty()).findFirst();
      if (kept.isEmpty()) {
        interrupted.add(workload);
      }
      if (kept.size() < ready.size() && before.isSteady(workload)) {
        boolean daemon = workload.is(ApiKind.DAEMON_SET);
        int now = Math.min(ready.size(), kept.size() + placed.size());
        Observation.Level old = PodLevels.of(before, workload);
        Supplier<Harm.Reason> reason =
            () ->
                pending
                    .map(
                        pod ->
                            new Harm.Reason(
                                PodShortfalls.unscheduled(
                                    before,
                                    pod,
                                    Conditions.find(pod, "PodScheduled").text("message")),
                                unknowns.ofPending(before, pod, zones(loss))))
                    .orElseGet(
                        () ->
                            new Harm.Reason(
                                stuck.getOrDefault(
                                    workload, PodShortfalls.notCreated(before, workload)),
                                ofReplacement(workload).filter(any -> quorum)));
        seen.add(
            new Observation.Replicas(
                workload.subject(),
                daemon,
                old,
                new Observation.Level(now, daemon ? now : old.desired(), true),
                false,
                kept.isEmpty()
                    ? OptionalLong.of(
                        now == 0
                            ? 0
                            : gaps.getOrDefault(workload, Times.SECOND)
                                + placed.stream()
                                    .mapToLong(pod -> delayNanos(pod, lost))
                                    .min()
                                    .orElse(0))
                    : OptionalLong.empty(),
                reason));
      }
      if (quorum && !workload.is(ApiKind.DAEMON_SET) && replaceable.contains(workload)) {
        Tree object = before.object(workload);
        remaining
            .of(object, Stream.concat(kept.stream(), placed.stream()).toList())
            .filter(
                next -> unknowns.additions(model.objects(), List.of(next.pod()), isUp).isEmpty())
            .ifPresent(
                next ->
                    seen.add(
                        new Observation.FailedStart(
                            workload.subject(),
                            "pod",
                            !failing.containsKey(workload) && places.of(object, ready).isEmpty(),
                            new Harm.Reason(
                                next.reason(),
                                unknowns.ofPending(before, next.pod(), zones(loss))))));
      }
    }
    return List.of(
        outcome(
            Judge.harms(seen),
            model.objects(),
            lost,
            unknowns.ofNewPods(before, created, model.objects()::podsOn, interrupted::contains)));
  }

  /**
   * Returns how long a replacement waits for a new node, or for the disk of a pod that was deleted
   * by force.
   */
  private long delayNanos(Tree pod, Set<String> lost) {
    return Math.max(
        before.isUp(Pods.node(pod)) ? 0 : GrowingGroups.GROWTH_NANOS,
        DiskUse.ofPod(before.objects(), pod).stream()
                .anyMatch(
                    disk -> disk.holderAgainst(Pods.node(pod)).filter(lost::contains).isPresent())
            ? FORCED_DETACH_NANOS
            : 0);
  }

  /** Returns why an evicted pod gets no replacement, whatever the quotas allow. */
  private Optional<String> obstacle(Tree pod) {
    KubeWorkload workload = before.workload(pod);
    return isReplaced(pod)
        ? PodShortfalls.podSecurity(before, before.owner(pod)).or(() -> failedStart(workload))
        : Optional.of(
            workload.is(ApiKind.STATEFUL_SET)
                ? PodShortfalls.STATEFUL
                : PodShortfalls.notCreated(before, workload));
  }

  /**
   * Quotas and places are computed for each failure, and a service does not keep a pod from
   * starting.
   */
  private Optional<String> failedStart(KubeWorkload workload) {
    return Optional.ofNullable(failing.get(workload))
        .map(Harm.Reason::text)
        .filter(text -> !text.matches(".*( quota: |nodes are available).*|the service .*"));
  }

  /**
   * Returns how long it takes at most until the first node of a pod's workload is tainted. The lost
   * nodes of a zone get their taints one by one, in the order in which they fell silent.
   */
  private long taintDelayNanos(Tree pod, Set<String> lost) {
    if (lost.size() == 1) {
      return 0;
    }
    String zone = Nodes.zone(before.node(Pods.node(pod)));
    List<String> members =
        before.nodes().stream()
            .filter(node -> Nodes.zone(node).equals(zone))
            .map(Tree::name)
            .toList();
    Set<String> own =
        before.ready(before.workload(pod)).stream().map(Pods::node).collect(Collectors.toSet());
    long down = members.stream().filter(node -> lost.contains(node) || !before.isUp(node)).count();
    return members.stream().filter(node -> lost.contains(node) && !own.contains(node)).count()
        * Nodes.TAINT_INTERVAL_NANOS
        * (Nodes.isDisrupted(down, members.size()) ? 10 : 1);
  }

  /**
   * Returns the lost node that keeps a disk of a replacement, since the evicted pod stays
   * Terminating there.
   */
  private Optional<String> lostHolder(Tree pod, Set<String> lost) {
    return DiskUse.ofPod(before.objects(), pod).stream()
        .flatMap(disk -> disk.holderAgainst(Pods.node(pod)).stream())
        .filter(
            node -> lost.contains(node) && !unknowns.isReplacedByOperator(before.objects(), pod))
        .findFirst();
  }

  /** Returns whether the controller of a pod that stays Terminating asks for another. */
  private boolean isReplaced(Tree pod) {
    return ApiKind.of(Owners.controller(pod))
            .filter(
                kind ->
                    kind != ApiKind.STATEFUL_SET
                        && kind != ApiKind.DAEMON_SET
                        && !before.owner(pod).isEmpty())
            .isPresent()
        || unknowns.isReplacedByOperator(before.objects(), pod);
  }

  /** An operator that owns a stateful set may delete the pods that are stuck. */
  private Optional<String> ofReplacement(KubeWorkload workload) {
    return unknowns
        .ofController(before, workload)
        .or(() -> unknowns.ofStranded(before.object(workload)))
        .or(() -> unknowns.ofRejection(before, workload));
  }

  /** Returns whether so many nodes are lost that this one gets no taint. */
  private boolean isSpared(Tree node, Set<String> lost) {
    Predicate<Tree> down = one -> lost.contains(one.name()) || !before.isUp(one);
    List<Tree> counted = before.nodes().stream().filter(Nodes::countsForZone).toList();
    List<Tree> zone =
        counted.stream().filter(one -> Nodes.zone(one).equals(Nodes.zone(node))).toList();
    return counted.stream().allMatch(down)
        || (zone.size() <= Nodes.LARGE_ZONE
            && Nodes.isDisrupted(zone.stream().filter(down).count(), zone.size()));
  }

  @Override
  public LossRun run(Loss<Tree> loss) {
    KubeRehearsal run = opened.fresh();
    WorkloadWatch watch = run.watch();
    run.crash(List.copyOf(names(loss)));
    run.settle();
    KubeState after = run.state();
    List<String> doubts = watch.doubts();
    ScenarioSpec scenario = run.scenario();
    List<Harm> harms = new KubeObservations(run, watch).withoutZones(zones(loss)).finalHarms();
    return new LossRun(
        outcome(harms, after.objects(), names(loss), doubts),
        outcomes(loss).getFirst(),
        List.of(),
        List.of(Pictures.chart(watch.impacts()), before.picture(after)),
        scenario);
  }

  private LossOutcome outcome(
      List<Harm> harms, ObjectCache objects, Set<String> lost, List<String> doubts) {
    return new LossOutcome(
        harms,
        before.nodes().stream()
            .filter(node -> before.isUp(node) && !lost.contains(node.name()))
            .map(node -> fill(node, objects))
            .max(LossOutcome.Fill.ORDER),
        doubts);
  }

  private static LossOutcome.Fill fill(Tree node, ObjectCache objects) {
    List<SortedMap<String, Quantity>> requests =
        objects.podsOn(node.name()).stream()
            .filter(Pods::isActive)
            .map(pod -> Pods.resources(pod, "requests"))
            .toList();
    int memory = percent(node, requests, "memory");
    int cpu = percent(node, requests, "cpu");
    return new LossOutcome.Fill(
        node.name(), Math.max(memory, cpu), cpu > memory ? "CPU" : "memory", requests.size());
  }

  private static int percent(
      Tree node, List<SortedMap<String, Quantity>> requests, String resource) {
    double room = Quantity.parse(node.text("status.allocatable." + resource, "0")).millis();
    return room == 0
        ? 0
        : (int)
            Math.round(
                100
                    * requests.stream()
                        .mapToDouble(one -> one.getOrDefault(resource, Quantity.ZERO).millis())
                        .sum()
                    / room);
  }
}
