package dev.swarmsim.simulator.kubectl.describe;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the kinds that have a pod template. */
final class WorkloadDescription {
  private WorkloadDescription() {}

  static void deployment(Description text) {
    Tree object = text.object();
    text.names()
        .created()
        .metadata()
        .field("Selector", selector(object))
        .field(
            "Replicas",
            "%d desired | %d updated | %d total | %d available | %d unavailable"
                .formatted(
                    object.number("spec.replicas"),
                    object.number("status.updatedReplicas"),
                    object.number("status.replicas"),
                    object.number("status.availableReplicas"),
                    object.number("status.unavailableReplicas")))
        .field("StrategyType", object.text("spec.strategy.type"))
        .field("MinReadySeconds", object.number("spec.minReadySeconds"));
    if (object.at("spec.strategy.rollingUpdate") instanceof Tree rolling) {
      text.field(
          "RollingUpdateStrategy",
          "%s max unavailable, %s max surge"
              .formatted(rolling.at("maxUnavailable"), rolling.at("maxSurge")));
    }
    PodDescription.template(text, object.tree("spec.template"));
    conditions(text);
    Map<Boolean, List<Tree>> current =
        text.controlled(ApiKind.REPLICA_SET)
            .sorted(Comparator.comparing(set -> set.text("metadata.creationTimestamp")))
            .collect(
                Collectors.partitioningBy(set ->
                    set.tree("spec.template")
                        .withLabel("pod-template-hash", null)
                        .equals(object.tree("spec.template"))));
    text.field("OldReplicaSets", sizes(current.get(false)))
        .field("NewReplicaSet", sizes(current.get(true)))
        .events();
  }

  private static String sizes(List<Tree> sets) {
    return Description.orNone(
        sets.stream()
            .map(set ->
                "%s (%d/%d replicas created)"
                    .formatted(
                        set.name(), set.number("status.replicas"), set.number("spec.replicas")))
            .collect(Collectors.joining(", ")));
  }

  static void replicaSet(Description text) {
    Tree object = text.object();
    text.names()
        .field("Selector", selector(object))
        .metadata()
        .controller()
        .field(
            "Replicas",
            "%d current / %d desired"
                .formatted(object.number("status.replicas"), object.number("spec.replicas")));
    pods(text);
    conditions(text);
    text.events();
  }

  static void daemonSet(Description text) {
    Tree object = text.object();
    Tree status = object.tree("status");
    text.names()
        .field("Selector", selector(object))
        .field(
            "Node-Selector",
            Description.orNone(
                Selector.ofLabels(object.tree("spec.template.spec.nodeSelector")).toString()))
        .metadata()
        .line(0, "Desired Number of Nodes Scheduled: " + status.number("desiredNumberScheduled"))
        .line(0, "Current Number of Nodes Scheduled: " + status.number("currentNumberScheduled"))
        .line(
            0,
            "Number of Nodes Scheduled with Up-to-date Pods: "
                + status.number("updatedNumberScheduled"))
        .line(
            0, "Number of Nodes Scheduled with Available Pods: " + status.number("numberAvailable"))
        .line(0, "Number of Nodes Misscheduled: " + status.number("numberMisscheduled"));
    pods(text);
    text.events();
  }

  static void statefulSet(Description text) {
    Tree object = text.object();
    text.names()
        .created()
        .field("Selector", selector(object))
        .metadata()
        .field(
            "Replicas",
            "%d desired | %d total"
                .formatted(object.number("spec.replicas"), object.number("status.replicas")))
        .field("Update Strategy", object.text("spec.updateStrategy.type"));
    if (object.at("spec.updateStrategy.rollingUpdate.partition") instanceof Long partition) {
      text.field(1, "Partition", partition);
    }
    pods(text);
    text.heading(0, "Volume Claims", !object.has("spec.volumeClaimTemplates"));
    for (Tree claim : object.trees("spec.volumeClaimTemplates")) {
      text.field(1, "Name", claim.name())
          .field(1, "StorageClass", claim.text("spec.storageClassName"))
          .labels("  Labels", claim.labels())
          .labels("  Annotations", claim.annotations())
          .field(1, "Capacity", claim.text("spec.resources.requests.storage"))
          .field(1, "Access Modes", "[" + String.join(" ", claim.texts("spec.accessModes")) + "]");
    }
    text.events();
  }

  private static Selector selector(Tree object) {
    return Selector.ofWorkload(object);
  }

  private static void pods(Description text) {
    List<String> phases = text.controlled(ApiKind.POD).map(Pods::phase).toList();
    text.field(
        "Pods Status",
        Stream.of("Running", "Pending", "Succeeded", "Failed")
            .map(phase ->
                Collections.frequency(phases, phase) + " " + phase.replace("Pending", "Waiting"))
            .collect(Collectors.joining(" / ")));
    PodDescription.template(text, text.object().tree("spec.template"));
  }

  private static void conditions(Description text) {
    if (text.object().has("status.conditions")) {
      text.line(0, "Conditions:").tableHead("Type\tStatus\tReason");
      text.object()
          .trees("status.conditions")
          .forEach(one ->
              text.line(
                  1, one.text("type") + " \t" + one.text("status") + "\t" + one.text("reason")));
    }
  }
}
