package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * One container of a pod, for the parts that run it: its current spec, its events and its hooks.
 *
 * @param index its position among the init containers, or among the others
 */
record ContainerContext(KubeletContext kubelet, Owner owner, boolean init, int index) {
  /** The reason of an event that states an assumption. */
  static final String NOT_SIMULATED = "NotSimulated";

  /** What a container needs of its pod's worker. */
  interface Owner {
    Tree pod();

    PodEnvironment environment();

    /** Returns when the kubelet received the pod, on the monotonic clock. */
    long arrivedNanos();

    void sync();

    /** Asks for a sync with fresh inputs in 10 to 15 s. */
    void retryLater();
  }

  Tree pod() {
    return owner.pod();
  }

  private String list() {
    return init ? "spec.initContainers" : "spec.containers";
  }

  Tree spec() {
    return pod().trees(list()).get(index);
  }

  String name() {
    return spec().text("name");
  }

  /** Returns the pod's name as the kubelet's messages have it. */
  String podInMessages() {
    return pod().name() + "_" + pod().namespace() + "(" + pod().uid() + ")";
  }

  Timers timers() {
    return kubelet.timers();
  }

  PodRuntime runtime() {
    return kubelet.runtime();
  }

  void inform(String reason, String message) {
    if (!runtime().resumes(pod().uid(), name())) {
      record(Notice.normal(pod(), reason, message));
    }
  }

  void warn(String reason, String message) {
    record(Notice.warning(pod(), reason, message));
  }

  /** Writes to the kubelet's log why the container does not start. */
  void log(StartProblem problem) {
    String error =
        "failed to \"StartContainer\" for \"%s\" with %s: %s"
            .formatted(name(), problem.reason(), TreeJson.of(problem.message()));
    runtime()
        .log(
            "pod_workers.go:1324",
            "\"Error syncing pod, skipping\" err=%s pod=\"%s\" podUID=\"%s\""
                .formatted(TreeJson.of(error), pod().key(), pod().uid()));
  }

  private void record(Notice notice) {
    kubelet.events().record(notice.at(list() + "{" + name() + "}"));
  }

  /** Returns a probe or a hook whose named port is a number. */
  Tree resolved(Tree handler) {
    UnaryOperator<Tree> numbered =
        action -> action.put("port", Pods.port(List.of(spec()), action.get("port")));
    return handler.edit("httpGet", numbered).edit("tcpSocket", numbered);
  }

  /**
   * Runs a lifecycle hook in one run of the container.
   *
   * @param failure receives the output of a hook that has failed
   */
  void hook(Tree handler, String id, long timeoutNanos, Consumer<Optional<String>> failure) {
    if (handler.has("sleep")) {
      timers()
          .after(
              Times.seconds(handler.number("sleep.seconds")),
              () -> failure.accept(Optional.empty()));
      return;
    }
    runtime()
        .probe(
            id,
            resolved(handler),
            timeoutNanos,
            (health, text) -> {
              if (health == PodRuntime.Health.ASSUMED) {
                inform(NOT_SIMULATED, "Hook is assumed to succeed: " + text);
              }
              failure.accept(Optional.of(text).filter(_ -> health == PodRuntime.Health.FAILED));
            });
  }
}
