package dev.swarmsim.simulator.kube.outage;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.outage.RealEvent;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A new pod of a stateful set or daemon set, as its kubelet's pulls show it.
 *
 * @param slot what it shares with its predecessor: the name, or in a daemon set the node
 * @param before by container, the predecessor's images, as far as they are known
 * @param pulls by container, the first event that names its image
 * @param start the controller's deletion of the predecessor, or else the first pull
 * @param deliberate whether the controller has deleted the predecessor while that was running
 */
record PodReplacement(
    String slot,
    Map<String, String> before,
    Map<String, RealEvent> pulls,
    RealEvent start,
    boolean deliberate) {
  /** The longest that a controller is expected to take from one pod to the next. */
  static final long NEXT_POD_NANOS = 40 * RealEvent.SECOND;

  /**
   * The pods that wait for the pulls of their other containers, with about 500 bytes each. A
   * cluster has at most 5,000 nodes.
   */
  private static final int MAX_PENDING = 10_000;

  /** The latest pod in a slot. */
  private static final class Occupant {
    private final String key;
    private final Map<String, String> images = new TreeMap<>();
    private final Map<String, RealEvent> pulls = new TreeMap<>();
    private Optional<RealEvent> stop = Optional.empty();

    Occupant(String key) {
      this.key = key;
    }

    /** The restart of a container pulls the same image for the same pod. */
    boolean made(RealEvent pull) {
      String image = pull.value(0);
      return stop.isEmpty()
          && key.equals(pull.object())
          && images.getOrDefault(KubeEventKind.container(pull), image).equals(image);
    }
  }

  /** Passes the replacements of a workload to an action, in the order of time. */
  static void forEach(
      Tree workload,
      WorkloadEvents workloads,
      Predicate<RealEvent> namesImage,
      Consumer<PodReplacement> action) {
    boolean byNode = workload.text("kind").equals("DaemonSet");
    var occupants = new TreeMap<String, Occupant>();
    for (Tree pod : workloads.pods(workload)) {
      var imported = new Occupant(pod.key());
      imported.images.putAll(WorkloadEvents.imagesOf(pod));
      occupants.put(byNode ? Pods.node(pod) : pod.key(), imported);
    }
    var deletions = new TreeMap<String, RealEvent>();
    var pending = new ArrayDeque<PodReplacement>();
    for (RealEvent event : workloads.events(workload)) {
      KubeEventKind kind = KubeEventKind.of(event);
      String slot = byNode ? KubeEventKind.kubelet(event) : event.object();
      if (kind == KubeEventKind.POD_DELETED) {
        deletions.put(KubeEventKind.key(event, 0), event);
      } else if (kind == KubeEventKind.STOPPED) {
        Occupant pod = occupants.computeIfAbsent(slot, unknown -> new Occupant(event.object()));
        if (pod.key.equals(event.object()) && pod.stop.isEmpty()) {
          pod.stop = Optional.of(event);
        }
      } else if (namesImage.test(event)) {
        Occupant pod = occupants.getOrDefault(slot, new Occupant(""));
        if (!pod.made(event)) {
          Occupant old = pod;
          pod = new Occupant(event.object());
          occupants.put(slot, pod);
          Optional<RealEvent> deletion =
              Optional.ofNullable(deletions.remove(old.key))
                  .filter(last -> event.nanos() - last.nanos() < maxGapNanos(workload));
          boolean deliberate =
              deletion.isPresent()
                  && old.stop.isPresent()
                  && causes(deletion.get().nanos(), old.stop.get());
          pending.add(
              new PodReplacement(slot, old.images, pod.pulls, deletion.orElse(event), deliberate));
        }
        pod.images.put(KubeEventKind.container(event), event.value(0));
        pod.pulls.putIfAbsent(KubeEventKind.container(event), event);
      }
      if (pending.size() > MAX_PENDING) {
        action.accept(pending.remove());
      }
    }
    pending.forEach(action);
  }

  /** Returns the longest expected time from the deletion of a pod to its successor. */
  static long maxGapNanos(Tree workload) {
    long graceSeconds = workload.number("spec.template.spec.terminationGracePeriodSeconds", 30);
    return Math.max(NEXT_POD_NANOS, TimeUnit.SECONDS.toNanos(graceSeconds + 10));
  }

  /**
   * Returns whether a deletion has stopped a pod. A stateful set also deletes an evicted pod, once
   * that has ended.
   */
  static boolean causes(long deletionNanos, RealEvent stop) {
    return deletionNanos < stop.nanos() + RealEvent.SECOND / 20
        && stop.nanos() - deletionNanos < KubeNodeCauses.STATUS_NANOS;
  }

  boolean keepsImages() {
    return pulls.values().stream()
        .allMatch(
            pull ->
                before
                    .getOrDefault(KubeEventKind.container(pull), pull.value(0))
                    .equals(pull.value(0)));
  }
}
