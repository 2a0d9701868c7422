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
import dev.swarmsim.simulator.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.kube.rehearsal.PodShortfalls;
import dev.swarmsim.simulator.kube.rehearsal.WorkloadImpact;
import dev.swarmsim.simulator.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.rehearsal.Pictures;
import dev.swarmsim.simulator.survive.Loss;
import dev.swarmsim.simulator.survive.LossOutcome;
import dev.swarmsim.simulator.survive.LossRun;
import dev.swarmsim.simulator.survive.LossStudy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The failures of a Kubernetes cluster. A lost node is noticed after its grace period, and its pods
 * are evicted when their tolerations end. Only replica sets, replication controllers and jobs then
 * replace them.
 */
public final class KubeLosses implements LossStudy<Tree> {
  private final KubeRehearsal opened;
  private final KubeState before;
  private final KubeUnknowns unknowns;

  public KubeLosses(KubeRehearsal opened) {
    this.opened = opened;
    this.before = opened.state();
    this.unknowns = KubeUnknowns.of(opened.scenario());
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

  private static Set<String> names(Loss<Tree> loss) {
    return loss.nodes().stream().map(Tree::name).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the zones that a failure names. The zone of a single node still gets new ones. */
  private static List<String> zones(Loss<Tree> loss) {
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
                          + admission.delayNanos(),
                      Math::min));
    }
    if (quorum) {
      model.run();
    }
    Map<KubeWorkload, List<Tree>> created =
        model.replacements().stream()
            .collect(Collectors.groupingBy(before::workload, TreeMap::new, Collectors.toList()));
    var tally = new LossTally();
    var interrupted = new HashSet<KubeWorkload>();
    for (KubeWorkload workload : before.workloads()) {
      List<Tree> ready = before.ready(workload);
      List<Tree> fresh = created.getOrDefault(workload, List.of());
      int kept =
          (int)
              ready.stream()
                  .filter(
                      pod ->
                          !lost.contains(Pods.node(pod))
                              && model.objects().find(ApiKind.POD, pod.key()).isPresent())
                  .count();
      int placed =
          (int)
              fresh.stream()
                  .filter(pod -> !Pods.node(pod).isEmpty() && !lost.contains(Pods.node(pod)))
                  .filter(pod -> lostHolder(pod, lost).isEmpty())
                  .count();
      fresh.forEach(
          pod ->
              lostHolder(pod, lost)
                  .ifPresent(node -> stuck.put(workload, PodShortfalls.diskOnLostNode(node))));
      Optional<Tree> pending = fresh.stream().filter(pod -> Pods.node(pod).isEmpty()).findFirst();
      if (kept == 0) {
        interrupted.add(workload);
      }
      tally.add(
          workload,
          kept,
          Math.min(ready.size(), kept + placed),
          gaps.getOrDefault(workload, Times.SECOND),
          () ->
              pending
                  .map(
                      pod ->
                          PodShortfalls.unscheduled(
                              before, pod, Conditions.find(pod, "PodScheduled").text("message")))
                  .orElseGet(
                      () ->
                          stuck.getOrDefault(workload, PodShortfalls.notCreated(before, workload))),
          () ->
              pending
                  .map(pod -> unknowns.ofPending(before, pod, zones(loss)))
                  .orElseGet(() -> ofReplacement(workload)));
    }
    return List.of(
        tally.build(
            quorum,
            model.objects(),
            lost,
            unknowns.ofNewPods(before, created, model.objects()::podsOn, interrupted::contains)));
  }

  /** Returns why an evicted pod gets no replacement, whatever the quotas allow. */
  private Optional<String> obstacle(Tree pod) {
    KubeWorkload workload = before.workload(pod);
    return isReplaced(pod)
        ? PodShortfalls.podSecurity(before, before.owner(pod))
        : Optional.of(
            workload.is(ApiKind.STATEFUL_SET)
                ? PodShortfalls.STATEFUL
                : PodShortfalls.notCreated(before, workload));
  }

  /**
   * Returns the lost node that keeps a disk of a replacement, since the evicted pod stays
   * Terminating there.
   */
  private Optional<String> lostHolder(Tree pod, Set<String> lost) {
    return DiskUse.ofPod(before.objects(), pod).stream()
        .flatMap(disk -> disk.holderAgainst(Pods.node(pod)).stream())
        .filter(lost::contains)
        .findFirst();
  }

  /** Returns whether the controller of a pod that stays Terminating asks for another. */
  private boolean isReplaced(Tree pod) {
    return ApiKind.of(Owners.controller(pod))
        .filter(
            kind ->
                kind != ApiKind.STATEFUL_SET && kind != ApiKind.DAEMON_SET && unknowns.knows(kind))
        .isPresent();
  }

  /** An operator that owns a stateful set may delete the pods that are stuck. */
  private Optional<String> ofReplacement(KubeWorkload workload) {
    return unknowns
        .ofController(before, workload)
        .or(() -> KubeUnknowns.ofOwner(before.object(workload)))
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
    var tally = new LossTally();
    for (WorkloadImpact impact : watch.impacts()) {
      KubeWorkload workload = impact.workload();
      tally.add(
          workload,
          impact.fewest(),
          impact.after(),
          impact.gapNanos(),
          () -> PodShortfalls.reason(after, workload),
          () ->
              after.pending(workload).isEmpty()
                  ? ofReplacement(workload)
                  : unknowns.ofShortfall(after, workload, zones(loss)));
    }
    return new LossRun(
        tally.build(after.hasQuorum(), after.objects(), names(loss), watch.doubts()),
        outcomes(loss).getFirst(),
        List.of(),
        List.of(Pictures.chart(watch.impacts()), before.picture(after)),
        run.scenario());
  }

  /** Classifies workloads after a failure, by the same rules for the model and for a run. */
  private final class LossTally {
    private final List<LossOutcome.Shortage> shortages = new ArrayList<>();
    private final Map<String, Long> gaps = new LinkedHashMap<>();
    private final Map<String, String> uncertain = new LinkedHashMap<>();

    void add(
        KubeWorkload workload,
        int fewest,
        int ready,
        long gapNanos,
        Supplier<String> reason,
        Supplier<Optional<String>> doubt) {
      int was = before.ready(workload).size();
      if (was == 0 || !before.isSteady(workload)) {
        return;
      }
      // A daemon set is expected to shrink with the cluster.
      if (workload.is(ApiKind.DAEMON_SET) ? ready == 0 : ready < was) {
        shortages.add(
            new LossOutcome.Shortage(
                workload.label(), ready, before.desired(workload), reason.get()));
        doubt.get().ifPresent(text -> uncertain.put(workload.label(), text));
      } else if (fewest == 0) {
        gaps.put(workload.label(), gapNanos);
      }
    }

    LossOutcome build(boolean quorum, ObjectCache objects, Set<String> lost, List<String> doubts) {
      return new LossOutcome(
          quorum,
          shortages,
          List.copyOf(gaps.keySet()),
          List.of(),
          before.nodes().stream()
              .filter(node -> before.isUp(node) && !lost.contains(node.name()))
              .map(node -> fill(node, objects))
              .max(LossOutcome.Fill.ORDER),
          gaps,
          quorum ? uncertain : Map.of(),
          doubts);
    }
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
