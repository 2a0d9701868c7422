package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The CPU and memory that pods use, by the annotations {@code cpu-load} and {@code memory-load}.
 *
 * <p>On a pod, one is the load of that pod. On a workload, it is a total that the ready pods share
 * equally. Without one, a pod uses nothing. The first container has all of it, and no more than its
 * limit. An instance is valid until the objects change.
 */
public final class PodUsage {
  private final ObjectCache objects;
  private final Map<String, Long> readyPods = new TreeMap<>();

  public PodUsage(ObjectCache objects) {
    this.objects = objects;
  }

  /** Returns whether a pod has metrics. */
  public static boolean isMeasured(Tree pod) {
    return Pods.phase(pod).equals("Running");
  }

  /**
   * Returns what a pod uses, in thousandths of a CPU or of a byte.
   *
   * @param resource {@code cpu} or {@code memory}
   */
  public long millis(Tree pod, String resource) {
    String key = annotation(resource);
    Tree workload = workload(pod);
    long load =
        SimAnnotations.load(pod, key)
            .map(Quantity::millis)
            .or(() ->
                SimAnnotations.load(workload, key)
                    .filter(_ -> serves(pod))
                    .map(total ->
                        total.millis()
                            / Math.max(
                                1, readyPods.computeIfAbsent(workload.uid(), this::countReady))))
            .orElse(0L);
    long limit =
        Quantity.parse(
                pod.trees("spec.containers").getFirst().tree("resources.limits").value(resource))
            .millis();
    return limit > 0 ? Math.min(load, limit) : load;
  }

  /** Returns whether a pod or its workload has the annotation for a resource. */
  boolean isStated(Tree pod, String resource) {
    return resource.matches("cpu|memory")
        && Stream.of(pod, workload(pod))
            .anyMatch(one -> SimAnnotations.load(one, annotation(resource)).isPresent());
  }

  private static String annotation(String resource) {
    return resource.equals("cpu") ? SimAnnotations.CPU_LOAD : SimAnnotations.MEMORY_LOAD;
  }

  private static boolean serves(Tree pod) {
    return Pods.isActive(pod) && Pods.isReady(pod);
  }

  /** Returns the deployment of a pod, or else its controller, or else the pod. */
  private Tree workload(Tree pod) {
    Tree direct = controller(pod).orElse(pod);
    return direct.text("kind").equals("ReplicaSet") ? controller(direct).orElse(direct) : direct;
  }

  private Optional<Tree> controller(Tree object) {
    Tree reference = Owners.controller(object);
    return ApiKind.of(reference)
        .flatMap(kind -> objects.find(kind, object.namespace(), reference.text("name")))
        .or(() ->
            objects.find(
                ApiKind.CUSTOM,
                object.namespace()
                    + "/"
                    + reference.text("name")
                    + " "
                    + ApiKind.qualifiedKind(reference)));
  }

  private long countReady(String uid) {
    return Stream.concat(
            Stream.of(uid), objects.ownedBy(ApiKind.REPLICA_SET, uid).stream().map(Tree::uid))
        .flatMap(owner -> objects.ownedBy(ApiKind.POD, owner).stream())
        .filter(PodUsage::serves)
        .count();
  }
}
