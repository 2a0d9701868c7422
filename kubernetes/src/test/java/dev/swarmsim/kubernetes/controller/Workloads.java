package dev.swarmsim.kubernetes.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.Yaml;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.kubernetes.rules.RuleTable;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds workloads and their pods from the cells of a table, and describes a sync in few words. */
final class Workloads {
  static final long NEVER = Long.MAX_VALUE;

  private static final Tree CONTAINER = Tree.of("name", "c", "image", "nginx");

  private Workloads() {}

  /** Returns a workload named web that selects the label {@code app: web}. */
  static Tree workload(ApiKind kind, String spec) {
    Tree labels = Tree.of("app", "web");
    Tree given = Sync.object(kind, "web", "").with("metadata.generation", 1);
    return given.put(
        "spec",
        MergePatch.plain(
            Tree.of(
                    "selector",
                    kind == ApiKind.REPLICATION_CONTROLLER
                        ? labels
                        : Tree.of("matchLabels", labels))
                .with("template.metadata.labels", labels)
                .plus("template.spec.containers", CONTAINER),
            fields(spec)));
  }

  /** Reads a mapping without its outer braces. */
  static Tree fields(String text) {
    return text == null ? Tree.EMPTY : Yaml.tree("{" + text + "}");
  }

  /** Splits a cell at its commas. */
  static List<String> items(String cell) {
    return cell == null ? List.of() : List.of(cell.split(", *", -1));
  }

  static List<Tree> pods(Tree owner, String cell) {
    return items(cell).stream().map(words -> pod(owner, words)).toList();
  }

  /**
   * Returns a pod from its name and some words, such as {@code web-1 unready node=b}. Without words
   * it has been ready on node a for an hour. Times are seconds before the start.
   */
  static Tree pod(Tree owner, String words) {
    String[] parts = words.split(" +", -1);
    Tree pod =
        Owners.controlledBy(Sync.object(ApiKind.POD, parts[0], ""), owner)
            .withLabel("app", "web")
            .with("spec.nodeName", "a")
            .plus("spec.containers", CONTAINER)
            .with("status.startTime", Sync.ago(3600))
            .plus("status.containerStatuses", Tree.of("name", "c"));
    pod = phase(pod, "Running", true);
    for (int i = 1; i < parts.length; i++) {
      String[] pair = parts[i].split("=", 2);
      pod = pair.length == 1 ? with(pod, pair[0]) : with(pod, pair[0], pair[1]);
    }
    return pod;
  }

  private static Tree phase(Tree pod, String phase, boolean ready) {
    Tree condition =
        Conditions.of("Ready", ready, "", "").put("lastTransitionTime", Sync.ago(3600));
    return pod.with("status.phase", phase).with("status.conditions", List.of(condition));
  }

  private static Tree with(Tree pod, String word) {
    return switch (word) {
      case "unready" -> phase(pod, "Running", false);
      case "pending" -> phase(pod, "Pending", false);
      case "unknown" -> phase(pod, "Unknown", false);
      case "failed" -> phase(pod, "Failed", false);
      case "succeeded" -> phase(pod, "Succeeded", false);
      case "unbound" ->
          phase(pod, "Pending", false)
              .without("spec.nodeName")
              .with(
                  "spec." + Nodes.REQUIRED_AFFINITY,
                  fields(
                      "nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [%s]}]}]"
                          .formatted(Pods.node(pod))));
      case "deleting" ->
          pod.with("metadata.deletionTimestamp", Sync.ago(-30))
              .with("metadata.deletionGracePeriodSeconds", 30);
      case "orphan" -> pod.without(Owners.PATH);
      case "foreign" -> pod.edit(Owners.PATH, owner -> owner.put("uid", "other"));
      case "relabeled" -> pod.withLabel("app", "other");
      case "disrupted" -> Pods.disrupted(pod, "PreemptionByScheduler", "", Sync.START_NANOS);
      case "silent" -> pod.without("status.conditions").without("status.containerStatuses");
      case "tracked" -> JobTally.tracked(pod);
      case "untracked" -> pod.without(Owners.FINALIZERS);
      default -> throw new IllegalArgumentException(word);
    };
  }

  private static Tree with(Tree pod, String key, String value) {
    String batch = "batch.kubernetes.io/job-";
    return switch (key) {
      case "node" -> pod.with("spec.nodeName", value);
      case "age" ->
          pod.with("metadata.creationTimestamp", ago(value)).with("status.startTime", ago(value));
      case "since" ->
          pod.edit("status.conditions", one -> one.put("lastTransitionTime", ago(value)));
      case "restarts" -> container(pod, "restartCount", Long.valueOf(value));
      case "exit" -> container(pod, "state.terminated.exitCode", Long.valueOf(value));
      case "ended" -> container(pod, "state.terminated.finishedAt", ago(value));
      case "init-restarts", "sidecar-restarts" ->
          pod.plus(
                  "spec.initContainers",
                  CONTAINER
                      .put("name", key)
                      .put("restartPolicy", key.startsWith("init") ? null : "Always"))
              .plus(
                  "status.initContainerStatuses",
                  Tree.of("name", key, "restartCount", Long.valueOf(value)));
      case "cost" -> pod.withAnnotation("controller.kubernetes.io/pod-deletion-cost", value);
      case "revision" -> pod.withLabel(TemplateHistory.HASH, value);
      case "generation" -> pod.withLabel("pod-template-generation", value);
      case "index" -> pod.withAnnotation(batch + "completion-index", value);
      case "failures" -> pod.withAnnotation(batch + "index-failure-count", value);
      case "ignored" -> pod.withAnnotation(batch + "index-ignored-failure-count", value);
      case "cpu" -> pod.withAnnotation(SimAnnotations.CPU_LOAD, value);
      case "memory" -> pod.withAnnotation(SimAnnotations.MEMORY_LOAD, value);
      default -> throw new IllegalArgumentException(key);
    };
  }

  private static String ago(String seconds) {
    return Sync.ago(Long.parseLong(seconds));
  }

  private static Tree container(Tree pod, String path, Object value) {
    return pod.edit("status.containerStatuses", status -> status.with(path, value));
  }

  /** Returns a controller revision. Its name is also its hash. Only one named new is current. */
  static Tree revision(Tree owner, String name, long number) {
    Tree template =
        RuleTable.of(ApiKind.of(owner).orElseThrow()).defaults(owner).tree("spec.template");
    Tree normal =
        TreeDecoder.normal(ApiKind.POD_TEMPLATE.type(), Tree.of("template", template))
            .tree("template");
    return Owners.controlledBy(Sync.object(ApiKind.CONTROLLER_REVISION, name, ""), owner)
        .withLabel("app", "web")
        .withLabel(TemplateHistory.HASH, name)
        .put("revision", number)
        .with(
            "data.spec.template",
            normal.withLabel("version", name.equals("new") ? null : name).put("$patch", "replace"));
  }

  /** Returns the requests other than updates of a status, such as {@code delete a, create web-}. */
  static String writes(Sync sync) {
    return describe(
        sync.summary().stream()
            .filter(one -> !one.endsWith("/status"))
            .map(one -> one.replaceFirst(" \\S+", "").toLowerCase(Locale.ROOT)));
  }

  /** Returns the reasons of the events. */
  static String reasons(Sync sync) {
    return describe(sync.events().stream().map(one -> one.substring(0, one.indexOf(':'))));
  }

  /**
   * Returns the conditions of a status, such as {@code Available True MinimumReplicasAvailable}.
   */
  static String conditions(Tree status) {
    return describe(
        status.trees("conditions").stream()
            .map(one -> one.text("type") + " " + one.text("status") + " " + one.text("reason")));
  }

  /** Joins some items with commas; null for none, as an empty cell is. */
  static String describe(Stream<String> items) {
    return items.reduce((one, next) -> one + ", " + next).orElse(null);
  }

  /** Returns the body of the first request for a kind. */
  static Tree written(Sync sync, ApiKind kind) {
    return sync.requests().stream()
        .filter(one -> one.kind() == kind)
        .findFirst()
        .orElseThrow()
        .tree();
  }

  /** Returns a server that rejects every request. */
  static Function<ApiRequest, ApiResult> failing(int code, String message) {
    return _ -> new ApiError(code, "", message).result();
  }

  /** Asserts that a tree has at least some fields; null stands for one that it lacks. */
  static void assertHas(String fields, Tree actual) {
    assertEquals(MergePatch.plain(actual, fields(fields)), actual);
  }
}
