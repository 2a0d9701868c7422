package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.Optional;

/** Computes the status of one container. */
final class ContainerStatuses {
  private static final Tree NEVER_RAN =
      Tree.of(
          "terminated",
          Tree.of(
              "exitCode", 137,
              "reason", "ContainerStatusUnknown",
              "message", "The container could not be located when the pod was terminated"));

  private ContainerStatuses() {}

  /**
   * Returns a container's status.
   *
   * @param pod with its new phase
   * @param wasDue whether no init container was in its way. Then it counts as terminated with its
   *     pod, even if it never ran
   */
  static Tree of(Tree pod, ContainerWorker container, boolean wasDue) {
    Tree spec = container.spec();
    Tree status =
        Tree.of(
            "name", container.name(),
            "ready", container.isReady(),
            "started", container.isStarted(),
            "volumeMounts",
                spec.trees("volumeMounts").stream().map(ContainerStatuses::mount).toList());
    Optional<Tree> waiting =
        container
            .problem()
            .filter(_ -> !Pods.isFinished(pod))
            .map(one -> Tree.of("reason", one.reason(), "message", one.message()));
    List<PodRuntime.Instance> runs = container.runs();
    if (runs.isEmpty()) {
      String creating = pod.has("spec.initContainers") ? "PodInitializing" : "ContainerCreating";
      return status
          .put("image", spec.get("image"))
          .put(
              "state",
              wasDue && Pods.isFinished(pod)
                  ? NEVER_RAN
                  : Tree.of("waiting", waiting.orElse(Tree.of("reason", creating))));
    }
    PodRuntime.Instance last = runs.getLast();
    boolean waits = !last.runs() && waiting.isPresent();
    return status
        .put("containerID", id(last))
        .put("image", fullName(last.image()))
        .put("imageID", last.imageId())
        .put("restartCount", last.attempt())
        .put("resources", spec.tree("resources"))
        .put("allocatedResources", spec.at("resources.requests"))
        .put("state", waits ? Tree.of("waiting", waiting.get()) : state(last))
        .put("lastState", waits ? state(last) : runs.size() > 1 ? state(runs.getFirst()) : null);
  }

  private static Tree mount(Tree mount) {
    return Tree.of(
        "name", mount.get("name"),
        "mountPath", mount.get("mountPath"),
        "readOnly", mount.get("readOnly"),
        "recursiveReadOnly", mount.flag("readOnly") ? "Disabled" : null);
  }

  private static String id(PodRuntime.Instance instance) {
    return "docker://" + instance.id();
  }

  private static Tree state(PodRuntime.Instance instance) {
    Tree times = Tree.of("startedAt", Times.format(instance.startedNanos()));
    return instance.runs()
        ? Tree.of("running", times)
        : Tree.of(
            "terminated",
            times
                .put("finishedAt", Times.format(instance.finishedNanos()))
                .put("exitCode", instance.exitCode())
                .put("reason", instance.reason())
                .put("message", instance.message())
                .put("containerID", id(instance)));
  }

  /** Returns an image's name with its registry and tag. */
  private static String fullName(String image) {
    int slash = image.indexOf('/');
    String first = image.substring(0, Math.max(0, slash));
    String registry =
        slash < 0
            ? "docker.io/library/"
            : first.contains(".") || first.contains(":") || first.equals("localhost")
                ? ""
                : "docker.io/";
    return registry
        + image
        + (image.substring(image.lastIndexOf('/') + 1).contains(":") ? "" : ":latest");
  }
}
