package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.PodState;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.run.RunLogLine;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Words the changes of leases, nodes and pods for the log of a run. */
final class KubeLogLines {

  private KubeLogLines() {}

  static List<RunLogLine> of(CommittedChange change) {
    Tree object = change.object();
    if (change.kind() == ApiKind.POD) {
      return lines(
          change,
          RunLogLine.Kind.TASK,
          Pods.node(object),
          pod ->
              PodState.of(pod)
                  .filter(PodState::isNotable)
                  .map(state -> pod.name() + " is " + state));
    } else if (change.kind() == ApiKind.NODE && change.after().isEmpty()) {
      return List.of(
          new RunLogLine(
              change.timeNanos(),
              RunLogLine.Kind.NODE,
              object.name(),
              "is removed from the cluster"));
    } else if (change.kind() == ApiKind.NODE) {
      return Stream.<Function<Tree, Optional<String>>>of(
              KubeLogLines::readiness,
              KubeLogLines::eviction,
              node ->
                  Optional.of(node.flag("spec.unschedulable") ? "is cordoned" : "is uncordoned")
                      .filter(_ -> !change.before().isEmpty()))
          .flatMap(
              describe -> lines(change, RunLogLine.Kind.NODE, object.name(), describe).stream())
          .toList();
    } else if (change.kind() == ApiKind.LEASE
        && object.namespace().equals("kube-system")
        && !change
            .before()
            .text("spec.holderIdentity")
            .equals(object.text("spec.holderIdentity"))) {
      return List.of(
          new RunLogLine(
              change.timeNanos(),
              RunLogLine.Kind.RAFT,
              object.text("spec.holderIdentity").replaceFirst("_.*", ""),
              "takes the lease of the " + object.name()));
    }
    return List.of();
  }

  static RunLogLine leaseLost(long timeNanos, String node, String program) {
    return new RunLogLine(
        timeNanos,
        RunLogLine.Kind.RAFT,
        node,
        "loses the lease of the %s, which could not renew it and restarts".formatted(program));
  }

  /** Returns a line if the description of the object has changed. */
  private static List<RunLogLine> lines(
      CommittedChange change,
      RunLogLine.Kind kind,
      String node,
      Function<Tree, Optional<String>> describe) {
    return change.after().isEmpty()
        ? List.of()
        : describe
            .apply(change.after())
            .filter(text ->
                change.before().isEmpty()
                    || !describe.apply(change.before()).equals(Optional.of(text)))
            .map(text -> new RunLogLine(change.timeNanos(), kind, node, text))
            .stream()
            .toList();
  }

  private static Optional<String> readiness(Tree node) {
    return Optional.of(
        Conditions.holds(node, "Ready")
            ? "is ready"
            : "is not ready: " + Conditions.find(node, "Ready").text("message"));
  }

  private static Optional<String> eviction(Tree node) {
    return Nodes.taints(node).stream()
        .filter(taint -> taint.text("effect").equals("NoExecute"))
        .findFirst()
        .map(taint -> "gets the taint %s, which evicts its pods".formatted(taint.text("key")));
  }
}
