package dev.swarmsim.simulator.kube.outage;

import static dev.swarmsim.simulator.kube.outage.KubeEventKind.evidence;
import static dev.swarmsim.simulator.kube.outage.PodReplacement.NEXT_POD_NANOS;
import static dev.swarmsim.simulator.kube.outage.WorkloadEvents.imagesOf;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.outage.OutageTimeline;
import dev.swarmsim.simulator.outage.RealEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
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
  private final Tree workload;
  private final WorkloadEvents workloads;
  private final List<RealEvent> events;
  private final OutageTimeline outage;

  /** The present image of each container. */
  private final Map<String, String> images;

  /**
   * The images that need no step: those of the imported pods, which a webhook may have rewritten.
   */
  private final Set<String> knownImages = new TreeSet<>();

  /** The slots of a stateful set or daemon set that its latest rollout has reached. */
  private final Set<String> updated = new TreeSet<>();

  private final Set<String> failedPods = new TreeSet<>();
  private int replicas;

  KubeWorkloadCauses(Tree workload, WorkloadEvents workloads, OutageTimeline outage) {
    this.workload = workload;
    this.workloads = workloads;
    this.events = workloads.events(workload);
    this.outage = outage;
    this.replicas = workload.count("spec.replicas");
    this.images = imagesOf(workload.tree("spec.template"));
    knownImages.addAll(images.values());
    workloads.pods(workload).forEach(pod -> knownImages.addAll(imagesOf(pod).values()));
  }

  void addAll() {
    addMissingImages();
    if (workload.text("kind").equals("Deployment")) {
      followReplicaSets();
    } else {
      followOrdinals();
      PodReplacement.forEach(workload, workloads, this::namesImage, this::followRollouts);
    }
  }

  private void command(RealEvent event, String verb, Collection<String> arguments, String... more) {
    var words = new ArrayList<>(List.of(verb.split(" ", -1)));
    words.add(workload.text("kind").toLowerCase(Locale.ROOT) + "/" + workload.name());
    words.addAll(arguments);
    words.addAll(List.of("-n", workload.namespace()));
    outage.command(event.nanos(), words, event, evidence(event), more);
  }

  private void scale(RealEvent event, int count, String... more) {
    replicas = Math.max(0, count);
    command(event, "scale", List.of("--replicas=" + replicas), more);
  }

  private boolean namesImage(RealEvent event) {
    KubeEventKind kind = KubeEventKind.of(event);
    return (kind == KubeEventKind.PULL || kind == KubeEventKind.PULL_FAILED)
        && RealEvent.isImage(event.value(0))
        && images.containsKey(KubeEventKind.container(event));
  }

  private void addMissingImages() {
    var failed = new TreeSet<String>();
    var working = new TreeSet<>(knownImages);
    for (RealEvent event : events) {
      if (namesImage(event) && KubeEventKind.of(event) == KubeEventKind.PULL_FAILED) {
        failed.add(event.value(0));
        failedPods.add(event.object());
      } else if (namesImage(event) && event.kind().equals("Pod Pulled")) {
        working.add(event.value(0));
      }
    }
    for (String image : failed) {
      if (working.contains(image)) {
        outage.omit("failed pulls of images that were in use", image);
      } else {
        outage.missingImage(image);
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
      if (set.tree("spec.template")
          .withLabel("pod-template-hash", "")
          .equals(workload.tree("spec.template").withLabel("pod-template-hash", ""))) {
        newest = set.key();
      }
    }
    List<RealEvent> changes =
        events.stream().filter(event -> KubeEventKind.of(event) == KubeEventKind.SCALED).toList();
    if (newest.isEmpty() && !changes.isEmpty()) {
      outage.omit("changes of deployments whose replica set is not in the import", workload.key());
      return;
    }
    String previous = "";
    for (int i = 0; i < changes.size(); i++) {
      RealEvent event = changes.get(i);
      String set = KubeEventKind.key(event, 1);
      int to = Integer.parseInt(event.value(3));
      int from = oldSize(event).orElse(sizes.getOrDefault(set, 0));
      boolean rollingOut =
          sizes.getOrDefault(previous, 0) > 0 && (from < replicas || failsToPull(set));
      sizes.put(set, to);
      outage.use(event);
      if (!set.equals(newest)) {
        if (to > from && from == 0) {
          addRollout(i > 0 && recreates(changes, i - 1) ? changes.get(i - 1) : event, set);
          if (to > replicas) {
            scale(event, to);
          }
          previous = sizes.getOrDefault(newest, 0) > 0 ? newest : previous;
          newest = set;
        } else if (to > from) {
          scale(event, replicas + to - from, "guess: the number, because a rollout was under way");
        }
      } else if (to < from && rollingOut) {
        if (isSuperseded(changes, i, previous)) {
          continue;
        }
        if (to == 0) {
          addRollout(event, previous);
          newest = previous;
          previous = "";
          sizes.put(newest, replicas);
        } else {
          outage.omit("scaling during a rollout", workload.key());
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

  private boolean failsToPull(String set) {
    return failedPods.stream().anyMatch(pod -> WorkloadEvents.isOfSet(pod, set));
  }

  /** With the strategy Recreate, a rollout begins by emptying the old replica set. */
  private boolean recreates(List<RealEvent> changes, int index) {
    return workload.text("spec.strategy.type").equals("Recreate")
        && changes.get(index).value(3).equals("0")
        && index + 1 < changes.size()
        && !changes.get(index + 1).value(1).equals(changes.get(index).value(1))
        && changes.get(index + 1).nanos() - changes.get(index).nanos()
            < PodReplacement.maxGapNanos(workload);
  }

  /** A rollout on top of a stuck one begins like an undo, but then grows a third replica set. */
  private static boolean isSuperseded(List<RealEvent> changes, int index, String previous) {
    if (index + 1 == changes.size()) {
      return false;
    }
    RealEvent shrunk = changes.get(index);
    RealEvent next = changes.get(index + 1);
    return next.value(0).equals("up")
        && !next.value(1).equals(shrunk.value(1))
        && !KubeEventKind.key(next, 1).equals(previous)
        && next.nanos() - shrunk.nanos() < 2 * RealEvent.SECOND;
  }

  private void addRollout(RealEvent start, String set) {
    var next = new TreeMap<String, String>();
    var pulls = new TreeMap<String, String>();
    for (RealEvent event : events) {
      if (namesImage(event) && WorkloadEvents.isOfSet(event.object(), set)) {
        next.put(KubeEventKind.container(event), event.value(0));
        pulls.putIfAbsent(
            KubeEventKind.container(event), RealEvent.date(event.nanos()) + " " + evidence(event));
        outage.use(event);
      }
    }
    for (Tree imported : workloads.revisions(workload)) {
      if (imported.key().equals(set)) {
        next.putAll(imagesOf(imported.tree("spec.template")));
      }
    }
    next.entrySet()
        .removeIf(
            image ->
                images.getOrDefault(image.getKey(), image.getValue()).equals(image.getValue()));
    pulls.keySet().retainAll(next.keySet());
    changeTemplate(start, next, pulls.values());
  }

  /** Adds the step of a rollout, with its new images by container and the evidence for them. */
  private void changeTemplate(RealEvent start, Map<String, String> next, Collection<String> pulls) {
    images.putAll(next);
    if (next.isEmpty()) {
      command(
          start,
          "rollout restart",
          List.of(),
          "guess: the events do not say what was changed, so the pods are only replaced");
    } else {
      command(
          start,
          "set image",
          next.keySet().stream().map(name -> name + "=" + next.get(name)).toList(),
          pulls.toArray(String[]::new));
    }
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
      boolean created = KubeEventKind.of(event) == KubeEventKind.POD_CREATED;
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
      outage.use(event);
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
              : kind == KubeEventKind.SCHEDULED && event.object().equals(pod);
      // The repetition of an event has its time in whole seconds.
      if (appears
          && event.nanos() > deletion.nanos() - RealEvent.SECOND
          && event.nanos() < deletion.nanos() + NEXT_POD_NANOS) {
        return true;
      }
    }
    return false;
  }

  /** Adds a step if a pod is the first of a rollout. */
  private void followRollouts(PodReplacement pod) {
    var next = new TreeMap<String, String>();
    var pulls = new ArrayList<String>();
    boolean hasNewImage = false;
    for (RealEvent pull : pod.pulls().values()) {
      String container = KubeEventKind.container(pull);
      String present = images.get(container);
      // A lost pod may return with its old revision, but only an undo takes an updated one back.
      boolean undone =
          present.equals(pod.before().get(container)) && !present.equals(pull.value(0));
      boolean isNew = knownImages.add(pull.value(0));
      hasNewImage |= isNew;
      if (isNew || undone) {
        next.put(container, pull.value(0));
        pulls.add(RealEvent.date(pull.nanos()) + " " + evidence(pull));
        outage.use(pull);
      }
    }
    boolean restarted =
        pod.deliberate()
            && pod.keepsImages()
            && (updated.isEmpty() || updated.contains(pod.slot()));
    if (!next.isEmpty() || restarted) {
      changeTemplate(pod.start(), next, pulls);
      updated.clear();
    }
    // An undo is not followed, because it skips the slots that still have the old pods.
    if (hasNewImage || restarted || !updated.isEmpty()) {
      updated.add(pod.slot());
    }
  }
}
