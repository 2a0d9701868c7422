package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a pod in a few words.
 *
 * @param detail the reason, if there is one
 */
public record PodState(Word word, String detail) {

  /** The states, in the order of a usual life. */
  public enum Word {
    PENDING,
    STARTING,
    WAITING,
    RUNNING,
    NOT_READY,
    TERMINATING,
    COMPLETE,
    FAILED
  }

  /** Returns the state of a stored pod; empty for an empty tree. */
  public static Optional<PodState> of(Tree pod) {
    return pod.isEmpty() ? Optional.empty() : Optional.of(known(pod));
  }

  private static PodState known(Tree pod) {
    if (pod.isDeleting()) {
      return new PodState(
          Word.TERMINATING, Conditions.find(pod, "DisruptionTarget").text("message"));
    } else if (Pods.isFinished(pod)) {
      return new PodState(
          Pods.phase(pod).equals("Failed") ? Word.FAILED : Word.COMPLETE,
          pod.text("status.message"));
    } else if (Pods.node(pod).isEmpty()) {
      return new PodState(Word.PENDING, Conditions.find(pod, "PodScheduled").text("message"));
    } else if (Pods.isReady(pod)) {
      return new PodState(Word.RUNNING, "");
    }
    return waiting(pod)
        .map(status -> new PodState(Word.WAITING, status.text("state.waiting.reason")))
        .orElseGet(() ->
            new PodState(Pods.phase(pod).equals("Running") ? Word.NOT_READY : Word.STARTING, ""));
  }

  /** Returns the status of the first container that waits because of an error. */
  public static Optional<Tree> waiting(Tree pod) {
    return Stream.of("status.initContainerStatuses", "status.containerStatuses")
        .flatMap(path -> pod.trees(path).stream())
        .filter(status ->
            !List.of("", "ContainerCreating", "PodInitializing")
                .contains(status.text("state.waiting.reason")))
        .findFirst();
  }

  /** Returns whether this is more than a usual step on the way to running. */
  public boolean isNotable() {
    return word != Word.STARTING && (word != Word.PENDING || !detail.isEmpty());
  }

  @Override
  public String toString() {
    return word.name().toLowerCase(Locale.ROOT).replace('_', ' ')
        + (detail.isEmpty() ? "" : ": " + detail);
  }

  /**
   * Returns the port name that keeps a running container from becoming ready: a probe asks for it
   * in vain.
   */
  public static Optional<String> unknownProbePort(Tree pod, Tree status) {
    return Pods.lastingContainers(pod)
        .filter(container ->
            container.text("name").equals(status.text("name")) && status.has("state.running"))
        .flatMap(container ->
            Stream.of("startupProbe", "readinessProbe")
                .flatMap(probe -> Pods.unknownPort(container, container.tree(probe)).stream()))
        .findFirst();
  }
}
