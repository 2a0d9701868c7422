package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** How a workload finds, describes and deletes the objects that it controls. */
final class Dependents {
  /** The most pods that one sync of a small workload creates or deletes. */
  static final int BURST = 500;

  private Dependents() {}

  static List<Tree> controlled(Tree owner, ApiKind kind, ObjectCache objects) {
    String uid = owner.uid();
    return objects.ownedBy(kind, uid).stream()
        .filter(one -> Owners.controller(one).text("uid").equals(uid))
        .toList();
  }

  /** Returns a new pod of a template, with a generated name. */
  static Tree pod(Tree owner, Tree template) {
    Tree metadata =
        template
            .tree("metadata")
            .mapValues((key, value) -> key.matches("labels|annotations|finalizers") ? value : null);
    return Owners.controlledBy(
        ApiKind.POD
            .typed(template)
            .put(
                "metadata",
                metadata
                    .put("namespace", owner.namespace())
                    .put("generateName", owner.name() + "-")),
        owner);
  }

  /** Returns whether a creation failed because its namespace is being deleted. No event says so. */
  static boolean isTooLate(ApiResult result) {
    return result.message().endsWith("because it is being terminated");
  }

  static void delete(Tree owner, Tree pod, SyncPlan plan) {
    delete(owner, pod, plan, _ -> {});
  }

  static void delete(Tree owner, Tree pod, SyncPlan plan, Consumer<String> failed) {
    plan.send(ApiRequest.delete(ApiKind.POD, pod))
        .then(result -> {
          if (result.succeeded()) {
            return Optional.of(
                Notice.normal(owner, "SuccessfulDelete", "Deleted pod: " + pod.name()));
          } else if (result.code() == 404) {
            return Optional.empty();
          }
          failed.accept("unable to delete pods: " + result.message());
          return Optional.of(
              Notice.warning(owner, "FailedDelete", "Error deleting: " + result.message()));
        });
  }

  /**
   * Returns whether a pod has been ready for long enough, and else asks for a sync at that time.
   */
  static boolean isAvailable(Tree owner, Tree pod, SyncPlan plan) {
    long availableNanos = Pods.availableAtNanos(pod, owner.number("spec.minReadySeconds"));
    plan.againAt(availableNanos);
    return availableNanos <= plan.nowNanos();
  }

  static <T> long count(List<T> objects, Predicate<T> test) {
    return objects.stream().filter(test).count();
  }

  /** Returns the order of age, oldest first. */
  static Comparator<Tree> byAge() {
    return Comparator.comparing((Tree one) -> one.text("metadata.creationTimestamp"))
        .thenComparing(Tree::name);
  }

  /** Returns an annotation that is a number of 32 bits; 0 if it is missing or malformed. */
  static int annotation(Tree object, String key) {
    String text = object.annotations().value(key);
    long number = !text.isEmpty() && text.matches("-?[0-9]{1,10}") ? Long.parseLong(text) : 0;
    return number == (int) number ? (int) number : 0;
  }

  /** Returns the request that reads the scale of the workload that a reference names. */
  static ApiRequest scaleRequest(Tree reference, String namespace) {
    ApiKind kind = ApiKind.of(reference).orElse(ApiKind.CUSTOM);
    ApiRequest request = ApiRequest.get(kind, namespace, reference.text("name")).at("scale");
    return kind == ApiKind.CUSTOM ? request.forTypeOf(reference) : request;
  }

  /** Returns the statuses of a pod's sidecars. */
  static Stream<Tree> sidecarStatuses(Tree pod) {
    return pod.trees("status.initContainerStatuses").stream()
        .filter(status ->
            pod.trees("spec.initContainers").stream()
                .filter(Pods::isSidecar)
                .anyMatch(sidecar -> sidecar.text("name").equals(status.text("name"))));
  }
}
