package dev.swarmsim.simulator.advice.kube.outage;

import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.container;
import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.evidence;
import static dev.swarmsim.simulator.advice.kube.outage.WorkloadEvents.imagesOf;
import static dev.swarmsim.simulator.advice.kube.outage.WorkloadEvents.withoutSuffix;
import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.outage.OutageTimeline;
import dev.swarmsim.simulator.advice.outage.RealEvent;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds what users did to one workload. No event records a change of its spec, so that is derived
 * from what its controller did next, and from the images that kubelets pulled.
 */
final class KubeWorkloadCauses {
  /** The longest that a controller is expected to take from one pod to the next. */
  private static final long NEXT_POD_NANOS = 40 * SECOND_NANOS;

  private final Tree workload;
  private final WorkloadEvents workloads;
  private final List<RealEvent> events;
  private final OutageTimeline outage;

  private final List<PodHistory> pods;
  private final KubeReleases releases;

  /**
   * The images that need no step: those of the imported pods, which a webhook may have rewritten.
   */
  private final Set<String> knownImages = new TreeSet<>();

  /** The slots of a stateful set or daemon set that its latest rollout has reached. */
  private final Set<String> updated = new TreeSet<>();

  private int replicas;

  KubeWorkloadCauses(
      Tree workload,
      WorkloadEvents workloads,
      List<PodHistory> pods,
      KubeReleases releases,
      OutageTimeline outage) {
    this.pods = pods;
    this.releases = releases;
    this.workload = workload;
    this.workloads = workloads;
    this.events = workloads.events(workload);
    this.outage = outage;
    this.replicas = workload.count("spec.replicas");
    knownImages.addAll(releases.images().values());
    workloads.pods(workload).forEach(pod -> knownImages.addAll(imagesOf(pod).values()));
  }

  void addAll() {
    addMissingImages();
    if (workload.text("kind").equals("Deployment")) {
      followReplicaSets();
    } else {
      followOrdinals();
      followSlots();
    }
  }

  private void scale(RealEvent event, int count, String... more) {
    replicas = Math.max(0, count);
    releases.command(event, "scale", List.of("--replicas=" + replicas), more);
  }

  private boolean namesImage(RealEvent event) {
    KubeEventKind kind = KubeEventKind.of(event);
    return (kind == KubeEventKind.PULL || kind == KubeEventKind.PULL_FAILED)
        && RealEvent.isImage(event.value(0))
        && releases.images().containsKey(container(event));
  }

  private void addMissingImages() {
    var failed = new TreeSet<String>();
    var working = new TreeSet<>(knownImages);
    for (RealEvent event : events) {
      if (namesImage(event) && KubeEventKind.PULL_FAILED.has(event)) {
        failed.add(event.value(0));

      } else if (namesImage(event) && event.kind().equals("Pod Pulled")) {
        working.add(event.value(0));
      }
    }
    for (String image : failed) {
      if (working.contains(image)) {
        outage.omit("failed pulls of images that were in use", image);
      } else {
        outage.image(image, Behaviour.missing());
      }
    }
  }

  // ---- Deployments

  /**
   * A rollout only grows the newest replica set, up to the deployment's replicas, and shrinks the
   * others. Any other change of a size comes from a user.
   */
  private void followReplicaSets() {
    var sizes = new TreeMap<String, Integer>();
    String newest = "";
    for (Tree set : workloads.revisions(workload)) {
      sizes.put(set.key(), set.count("spec.replicas"));
      if (WorkloadEvents.withoutHash(set.tree("spec.template"))
          .equals(workload.tree("spec.template"))) {
        newest = set.key();
      }
    }
    List<RealEvent> changes = changesOfSizes();
    if (newest.isEmpty() && !changes.isEmpty()) {
      outage.note(
          "left out: the changes of "
              + workload.key()
              + ", whose replica set is not in the import");
      return;
    }
    String previous = "";
    for (int i = 0; i < changes.size(); i++) {
      RealEvent event = changes.get(i);
      String set = KubeEventKind.key(event, 1);
      int to = Integer.parseInt(event.value(3));
      int from = oldSize(event).orElse(sizes.getOrDefault(set, 0));
      boolean rollingOut =
          sizes.getOrDefault(previous, 0) > 0 && (from < replicas || releases.isBad());
      boolean stuck = rollingOut && releases.isBad();
      sizes.put(set, to);
      if (!set.equals(newest)) {
        if (to > from && from == 0) {
          addRollout(i > 0 && recreates(changes, i - 1) ? changes.get(i - 1) : event, set);
          if (to > replicas) {
            scale(event, to);
          }
          previous = stuck && !set.equals(previous) ? previous : newest;
          newest = set;
        } else if (to > from && stuck && to <= replicas) {
          addRollout(event, set);
          previous = newest;
          newest = set;
        } else if (to > from) {
          scale(event, replicas + to - from, "guess: the number, because a rollout was under way");
        }
      } else if (to < from && rollingOut) {

        if (to == 0) {
          addRollout(event, previous);
          newest = previous;
          previous = "";
          sizes.put(newest, replicas);
        } else if (!stuck) {
          outage.doubt(workload.key() + " was scaled during a rollout, and no event shows to what");
        }
      } else if (to > replicas || (to < from && to != replicas && !recreates(changes, i))) {
        scale(event, to);
      }
    }
  }

  /** Returns the size of a replica set before an event, which old versions do not state. */
  static Optional<Integer> oldSize(RealEvent scaled) {
    return Stream.of(scaled.value(2), scaled.value(4))
        .filter(text -> !text.isEmpty())
        .findFirst()
        .map(Integer::parseInt);
  }

  /**
   * Returns the changes of the replica sets. A deployment that changes often loses events, so the
   * first pod of a set and the deletion of its last pod stand in for those.
   */
  private List<RealEvent> changesOfSizes() {
    var changes = new ArrayList<>(events.stream().filter(KubeEventKind.SCALED::has).toList());
    var endNanos = new TreeMap<String, Long>();
    workloads.pods(workload).stream()
        .filter(Pods::isActive)
        .forEach(pod -> endNanos.put(pod.key(), Long.MAX_VALUE));
    pods.forEach(pod -> endNanos.replace(pod.key, pod.endNanos()));
    var emptyNanos = new TreeMap<String, Long>();
    endNanos.forEach((pod, nanos) -> emptyNanos.merge(withoutSuffix(pod), nanos, Math::max));
    for (PodHistory pod : pods) {
      String set = withoutSuffix(pod.key);
      if (pod.isNew()
          && pod.firstNanos() - KubeNodeCauses.STATUS_NANOS > emptyNanos.getOrDefault(set, 0L)) {
        addLostChange(changes, pod.firstNanos() - SECOND_NANOS, set, "up", "0", "1");
      }
      emptyNanos.merge(set, pod.endNanos(), Math::max);
    }
    for (PodHistory pod : pods) {
      if (pod.deletion.isPresent() && pod.endNanos() == emptyNanos.get(withoutSuffix(pod.key))) {
        addLostChange(changes, pod.endNanos(), withoutSuffix(pod.key), "down", "", "0");
      }
    }
    // A rollout may shrink another set first, and a repeated event has its time in whole seconds.
    changes.sort(
        Comparator.comparingLong(event ->
            event.nanos()
                - (event.value(0).equals("up") && oldSize(event).orElse(0) == 0
                    ? 3 * SECOND_NANOS / 2
                    : 0)));
    return changes;
  }

  private void addLostChange(
      List<RealEvent> changes, long nanos, String set, String way, String from, String to) {
    String name = set.substring(set.indexOf('/') + 1);
    boolean known =
        changes.stream()
            .anyMatch(event ->
                event.value(1).equals(name)
                    && event.value(0).equals(way)
                    && (way.equals("up")
                        ? oldSize(event).orElse(0) == 0
                        : event.value(3).equals(to))
                    && Math.abs(event.nanos() - nanos) < NEXT_POD_NANOS / 2);
    // The name of a pod does not show its set if it was cut.
    if (!known && withoutSuffix(set).equals(workload.key())) {
      changes.add(
          new RealEvent(
              nanos,
              "Deployment its pods show",
              workload.key(),
              List.of(way, name, from, to, "", KubeEventKind.SCALED.name(), "", "", ""),
              1,
              nanos));
    }
  }

  /** With the strategy Recreate, a rollout begins by emptying the old replica set. */
  private boolean recreates(List<RealEvent> changes, int index) {
    return workload.text("spec.strategy.type").equals("Recreate")
        && changes.get(index).value(3).equals("0")
        && index + 1 < changes.size()
        && !changes.get(index + 1).value(1).equals(changes.get(index).value(1))
        && changes.get(index + 1).nanos() - changes.get(index).nanos() < maxGapNanos(workload);
  }

  private void addRollout(RealEvent start, String set) {
    List<RealEvent> pulls =
        events.stream()
            .filter(event -> namesImage(event) && WorkloadEvents.isOfSet(event.object(), set))
            .toList();
    releases.add(
        start,
        set,
        pulls,
        pods.stream().filter(pod -> WorkloadEvents.isOfSet(pod.key, set)).findFirst());
  }

  // ---- Stateful sets and daemon sets

  /** Returns the position of the pod that a stateful set has created or deleted; else -1. */
  static int ordinal(Tree workload, RealEvent event) {
    String suffix =
        event.kind().startsWith("StatefulSet ")
            ? event.value(0).substring(event.value(0).lastIndexOf('-') + 1)
            : "";
    return suffix.matches("\\d{1,6}")
        ? Integer.parseInt(suffix) - workload.count("spec.ordinals.start")
        : -1;
  }

  /** A stateful set scales one pod at a time, so a series in one direction is one command. */
  private void followOrdinals() {
    var series = new ArrayList<RealEvent>();
    int size = replicas;
    for (RealEvent event : events) {
      int ordinal = ordinal(workload, event);
      boolean created = KubeEventKind.POD_CREATED.has(event);
      if (ordinal < 0 || (created ? ordinal < size : ordinal >= size || isRecreated(event))) {
        continue;
      } else if (!created
          && ordinal < size - 1
          && !workload.text("spec.podManagementPolicy").equals("Parallel")) {
        continue;
      }
      if (!series.isEmpty()
          && (!series.getLast().kind().equals(event.kind())
              || event.nanos() - series.getLast().nanos() > NEXT_POD_NANOS)) {
        scale(series.getFirst(), size);
        series.clear();
      }
      series.add(event);
      size = created ? ordinal + 1 : ordinal;
    }
    if (!series.isEmpty()) {
      scale(series.getFirst(), size);
    }
  }

  private boolean isRecreated(RealEvent deletion) {
    String pod = KubeEventKind.key(deletion, 0);
    for (RealEvent event : events) {
      KubeEventKind kind = KubeEventKind.of(event);
      boolean appears =
          kind == KubeEventKind.POD_CREATED
              ? KubeEventKind.key(event, 0).equals(pod)
              : (kind == KubeEventKind.SCHEDULED || kind == KubeEventKind.UNSCHEDULABLE)
                  && event.object().equals(pod);
      // The repetition of an event has its time in whole seconds.
      if (appears
          && event.nanos() > deletion.nanos() - SECOND_NANOS
          && event.nanos() < deletion.nanos() + NEXT_POD_NANOS) {
        return true;
      }
    }
    return false;
  }

  /** Returns the longest expected time from the deletion of a pod to its successor. */
  private static long maxGapNanos(Tree workload) {
    long graceSeconds = workload.number("spec.template.spec.terminationGracePeriodSeconds", 30);
    return Math.max(NEXT_POD_NANOS, (graceSeconds + 10) * SECOND_NANOS);
  }

  /** A pod shares its slot with its predecessor: the name, or in a daemon set the node. */
  private void followSlots() {
    boolean byNode = workload.text("kind").equals("DaemonSet");
    var images = new TreeMap<String, Map<String, String>>();
    workloads
        .pods(workload)
        .forEach(pod -> images.put(byNode ? Pods.node(pod) : pod.key(), imagesOf(pod)));
    var occupants = new TreeMap<String, PodHistory>();
    for (PodHistory pod : pods) {
      String slot =
          byNode
              ? Collections.max(pod.events.stream().map(KubeEventKind::kubelet).toList())
              : pod.key;
      Optional<PodHistory> old =
          Optional.ofNullable(occupants.put(slot, pod))
              .filter(one ->
                  one.deletion.isPresent()
                      && pod.firstNanos() - one.endNanos() < maxGapNanos(workload));
      if (pod.isNew() || pod.first(KubeEventKind.PULL).isPresent()) {
        followRollouts(pod, slot, images.computeIfAbsent(slot, _ -> new TreeMap<>()), old);
      }
    }
  }

  /**
   * Adds a step if a pod is the first of a rollout.
   *
   * @param images those of the slot, which are updated
   * @param old its predecessor, if the controller has deleted that
   */
  private void followRollouts(
      PodHistory pod, String slot, Map<String, String> images, Optional<PodHistory> old) {
    var next = new ArrayList<RealEvent>();
    boolean hasNewImage = false;
    boolean deliberate = old.filter(PodHistory::wasRolledOver).isPresent();
    boolean restarted = deliberate && (updated.isEmpty() || updated.contains(slot));
    for (RealEvent pull : pod.events.stream().filter(this::namesImage).toList()) {
      String present = releases.images().get(container(pull));
      String before = images.put(container(pull), pull.value(0));
      boolean isNew = knownImages.add(pull.value(0));
      hasNewImage |= isNew;
      restarted &= before == null || before.equals(pull.value(0));
      // A lost pod may return with its old revision, but only an undo takes an updated one back.
      if (isNew || (present.equals(before) && !present.equals(pull.value(0)))) {
        next.add(pull);
      }
    }
    boolean wasStuck = releases.isBad() && updated.contains(slot);
    RealEvent start = old.flatMap(one -> one.deletion).orElse(pod.events.getFirst());
    if (!next.isEmpty() || restarted || (wasStuck && !pod.isSick())) {
      releases.add(start, "", next, Optional.of(pod));
      updated.clear();
    }
    if (wasStuck && workload.text("spec.podManagementPolicy").equals("OrderedReady")) {
      List<String> words =
          List.of(
              "delete",
              "pod",
              "--wait=false",
              "-n",
              workload.namespace(),
              pod.key.replaceFirst(".*/", ""));
      String why = "A stateful set does not replace a pod that is not ready.";
      outage.command(start.nanos() + SECOND_NANOS, words, start, evidence(start), why);
    }
    // An undo is not followed, because it skips the slots that still have the old pods.
    if (hasNewImage || restarted || !updated.isEmpty()) {
      updated.add(slot);
    }
  }
}
