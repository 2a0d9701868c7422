package dev.swarmsim.simulator.advice.kube.survive;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.DiskUse;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.harm.Judge;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.kube.harm.KubeData;
import dev.swarmsim.simulator.advice.kube.harm.KubeObservations;
import dev.swarmsim.simulator.advice.kube.harm.NextPlaces;
import dev.swarmsim.simulator.advice.kube.harm.PodLevels;
import dev.swarmsim.simulator.advice.kube.harm.PodReplacements;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.PodShortfalls;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.advice.rehearsal.Pictures;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.advice.survive.LossOutcome;
import dev.swarmsim.simulator.advice.survive.LossRun;
import dev.swarmsim.simulator.advice.survive.LossStudy;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.kube.imported.GrowingGroups;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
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

  /**
   * Returns the zones among the parts of a failure. The zone of a single node still gets new ones.
   */
  public static List<String> zones(List<String> parts) {
    return parts.stream()
        .filter(part -> part.startsWith("zone=") || part.startsWith(Nodes.ZONE + "="))
        .map(part -> part.substring(part.indexOf('=') + 1))
        .toList();
  }

  @Override
  public List<LossOutcome> outcomes(Loss<Tree> loss) {
    return List.of(new Computation(loss).result());
  }

  /**
   * Computes one failure: evicts the lost pods, schedules their replacements, and observes each
   * workload.
   */
  private final class Computation {
    private final Loss<Tree> loss;
    private final Set<String> lost;
    private final boolean quorum;
    private final Rescheduling model;
    private final Map<KubeWorkload, Harm.Reason> stuck = new HashMap<>();
    private final Map<KubeWorkload, Long> gaps = new HashMap<>();
    private final Set<KubeWorkload> interrupted = new HashSet<>();
    private final List<Observation> seen = new ArrayList<>();

    Computation(Loss<Tree> loss) {
      this.loss = loss;
      this.lost = names(loss);
      long lostPlanes = before.controlPlanes().stream().filter(lost::contains).count();
      this.quorum = before.hasQuorum() && lostPlanes <= before.spareManagers();
      this.model = new Rescheduling(before, lost);
    }

    LossOutcome result() {
      evict();
      if (quorum) {
        model.run();
        model.add(unknowns.additions(model.objects(), model.objects().podsOn(""), this::isUp));
      }
      Map<KubeWorkload, List<Tree>> created =
          model.replacements().stream()
              .collect(Collectors.groupingBy(before::workload, TreeMap::new, Collectors.toList()));
      seen.add(
          new Observation.Control(
              KubeObservations.CONTROL, before.hasQuorum(), Optional.empty(), quorum));
      var remaining = new NextPlaces(model.objects());
      for (KubeWorkload workload : before.workloads()) {
        List<Tree> pods = observeReplicas(workload, created.getOrDefault(workload, List.of()));
        if (quorum && !workload.is(ApiKind.DAEMON_SET) && replaceable.contains(workload)) {
          remaining
              .of(before.object(workload), pods)
              .ifPresent(next -> observeNext(workload, next));
        }
      }
      return outcome(
          Judge.harms(seen),
          model.objects(),
          lost,
          unknowns.ofNewPods(before, created, model.objects()::podsOn, interrupted::contains));
    }

    private boolean isUp(String node) {
      return before.isUp(node) && !lost.contains(node);
    }

    private void evict() {
      var evicted = new ArrayList<Tree>();
      for (Tree node : loss.nodes()) {
        boolean tainted = quorum && !isSpared(node, lost);
        for (Tree pod : before.objects().podsOn(node.name())) {
          if (!Pods.isActive(pod) || KubeWorkload.isMirror(pod)) {
            continue;
          }
          if (tainted && PodShortfalls.toleratedNanos(pod).isPresent()) {
            evicted.add(pod);
          } else {
            KubeWorkload workload = before.workload(pod);
            stuck.put(
                workload,
                quorum ? PodShortfalls.onLostNode(workload, pod) : PodShortfalls.NO_QUORUM);
          }
        }
      }
      var quotas = new QuotaRoom(before.objects(), evicted);
      evicted.forEach(pod -> replace(pod, quotas));
    }

    private void replace(Tree pod, QuotaRoom quotas) {
      Optional<Harm.Reason> obstacle = obstacle(pod);
      QuotaRoom.Admission admission =
          obstacle.isPresent() ? new QuotaRoom.Admission(obstacle, 0) : quotas.admit(pod);
      model.evict(pod, admission.rejection().isEmpty());
      if (admission.rejection().isPresent()) {
        stuck.put(before.workload(pod), admission.rejection().get());
        return;
      }
      long nanos =
          Nodes.GRACE_NANOS
              + PodShortfalls.toleratedNanos(pod).orElseThrow()
              + taintDelayNanos(pod, lost)
              + admission.delayNanos()
              + unknowns.startNanos(pod).orElse(0L);
      gaps.merge(before.workload(pod), nanos, Math::min);
    }

    /** Returns the pods that are ready in the end. */
    private List<Tree> observeReplicas(KubeWorkload workload, List<Tree> fresh) {
      List<Tree> ready = before.ready(workload);
      List<Tree> kept = ready.stream().filter(this::survives).toList();
      var placed = new ArrayList<Tree>();
      for (Tree pod : fresh) {
        Optional<String> holder = lostHolder(pod, lost);
        if (holder.isPresent()) {
          stuck.put(workload, PodShortfalls.diskOnLostNode(holder.get()));
        } else if (!Pods.node(pod).isEmpty() && !lost.contains(Pods.node(pod))) {
          placed.add(pod);
        }
      }
      if (kept.isEmpty()) {
        interrupted.add(workload);
      }
      if (kept.size() < ready.size() && before.isSteady(workload)) {
        List<Tree> stopped = ready.stream().filter(pod -> !survives(pod)).toList();
        List<Tree> successors = placed.stream().map(Rescheduling::underOldName).toList();
        seen.addAll(
            new KubeData(before, opened.assumptions()).replaced(workload, stopped, successors));
        boolean daemon = workload.is(ApiKind.DAEMON_SET);
        int count = Math.min(ready.size(), kept.size() + placed.size());
        Observation.Level old = PodLevels.of(before, workload);
        var now = new Observation.Level(count, daemon ? count : old.desired(), true);
        OptionalLong gap =
            kept.isEmpty() ? OptionalLong.of(gapNanos(workload, placed)) : OptionalLong.empty();
        seen.add(
            new Observation.Replicas(
                workload.subject(), daemon, old, now, false, gap, () -> reason(workload, fresh)));
      }
      return Stream.concat(kept.stream(), placed.stream()).toList();
    }

    private boolean survives(Tree pod) {
      return !lost.contains(Pods.node(pod))
          && model.objects().find(ApiKind.POD, pod.key()).isPresent();
    }

    private long gapNanos(KubeWorkload workload, List<Tree> placed) {
      OptionalLong delay = placed.stream().mapToLong(pod -> delayNanos(pod, lost)).min();
      return delay.isEmpty() ? 0 : gaps.getOrDefault(workload, Times.SECOND) + delay.getAsLong();
    }

    private Harm.Reason reason(KubeWorkload workload, List<Tree> fresh) {
      for (Tree pod : fresh) {
        if (Pods.node(pod).isEmpty()) {
          return PodShortfalls.unscheduled(before, pod)
              .dependingOn(unknowns.ofPending(before, pod, zones(loss.parts())));
        }
      }
      Harm.Reason reason = stuck.getOrDefault(workload, PodShortfalls.notCreated(before, workload));
      return quorum ? reason.dependingOn(ofReplacement(workload)) : reason;
    }

    private void observeNext(KubeWorkload workload, NextPlaces.Homeless next) {
      if (!unknowns.additions(model.objects(), List.of(next.pod()), this::isUp).isEmpty()) {
        return;
      }
      boolean workedBefore =
          !failing.containsKey(workload)
              && places.of(before.object(workload), before.ready(workload)).isEmpty();
      Harm.Reason reason =
          next.reason().dependingOn(unknowns.ofPending(before, next.pod(), zones(loss.parts())));
      seen.add(new Observation.FailedStart(workload.subject(), "pod", workedBefore, reason));
    }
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
  private Optional<Harm.Reason> obstacle(Tree pod) {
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
  private Optional<Harm.Reason> failedStart(KubeWorkload workload) {
    return Optional.ofNullable(failing.get(workload))
        .filter(why -> !why.cause().isUnplaced() && !why.is(HarmCause.QUOTA, HarmCause.NOT_ROUTED));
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
            .filter(kind ->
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
    List<Harm> harms =
        new KubeObservations(run, watch).withoutZones(zones(loss.parts())).finalHarms();
    // All runs share the model, which is not thread-safe.
    synchronized (this) {
      return new LossRun(
          outcome(harms, after.objects(), names(loss), doubts),
          outcomes(loss).getFirst(),
          List.of(),
          List.of(Pictures.chart(watch.impacts()), before.picture(after)),
          scenario);
    }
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
