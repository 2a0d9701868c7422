package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.object.AttachableDisk;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The disks that the pods of a node use. A pod may mount one when the stored node lists it both as
 * in use and as attached, so that the controller cannot detach it in between.
 */
final class NodeDisks {
  private final KubeletContext context;
  private final NodeReporter reporter;

  /** The names of each pod's disks, by its uid. */
  private final Map<String, List<String>> used = new TreeMap<>();

  /** What to run when a pod's disks have been attached, by its uid. */
  private final Map<String, Runnable> waiting = new LinkedHashMap<>();

  private boolean knowsAllPods;

  NodeDisks(KubeletContext context, NodeReporter reporter) {
    this.context = context;
    this.reporter = reporter;
  }

  /**
   * Keeps all disks in use for a pod that an earlier kubelet has started, until its own are known.
   */
  void adopt(String uid) {
    used.put(uid, context.self().texts(AttachableDisk.IN_USE));
  }

  /** Begins to report, once each pod of the node has its worker. */
  void start() {
    knowsAllPods = true;
    report();
  }

  /**
   * Marks the disks of a pod as in use, and returns whether it may mount them.
   *
   * @param attached called when it may, if it may not now
   */
  boolean use(String uid, List<String> disks, Runnable attached) {
    if (!used.getOrDefault(uid, List.of()).equals(disks)) {
      used.put(uid, disks);
      report();
    }
    boolean ready = areReady(disks);
    waiting.compute(uid, (_, _) -> ready ? null : attached);
    return ready;
  }

  /** Frees the disks of a pod whose containers have ended. */
  void release(String uid) {
    waiting.remove(uid);
    if (used.remove(uid) != null) {
      report();
    }
  }

  void nodeChanged() {
    for (String uid : List.copyOf(waiting.keySet())) {
      if (waiting.containsKey(uid) && areReady(used.get(uid))) {
        waiting.remove(uid).run();
      }
    }
  }

  private boolean areReady(List<String> disks) {
    return disks.isEmpty()
        || (context.self().texts(AttachableDisk.IN_USE).containsAll(disks)
            && AttachableDisk.attachedTo(context.self()).containsAll(disks));
  }

  private void report() {
    if (knowsAllPods) {
      reporter.setDisksInUse(
          used.values().stream().flatMap(List::stream).distinct().sorted().toList());
    }
  }
}
