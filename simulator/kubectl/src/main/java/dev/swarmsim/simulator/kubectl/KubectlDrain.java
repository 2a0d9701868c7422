package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.GoDuration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** {@code kubectl cordon}, {@code uncordon} and {@code drain}. */
final class KubectlDrain {
  private static final long RETRY_NANOS = 5 * Times.SECOND;

  private final KubectlRun run;
  private final KubectlLine line;
  private final Tree node;
  private final Map<String, CompletableFuture<Void>> evictions = new LinkedHashMap<>();

  private KubectlDrain(KubectlRun run, Tree node) {
    this.run = run;
    this.line = run.line();
    this.node = node;
  }

  private static CompletableFuture<List<Tree>> nodes(KubectlRun run) {
    KubectlLine line = run.line();
    if (line.arguments().isEmpty() && !line.has("selector")) {
      throw KubectlException.usage(
          "USAGE: " + line.command().name() + " NODE [flags]", line.command().name());
    }
    return new ObjectSelection(
            run,
            line.arguments().isEmpty()
                ? List.of("nodes")
                : line.arguments().stream()
                    .map(word -> "node/" + word.replaceFirst("^(no|nodes?)/", ""))
                    .toList(),
            false)
        .fetch();
  }

  static CompletableFuture<Void> cordon(KubectlRun run, boolean unschedulable) {
    return nodes(run).thenCompose(nodes -> cordon(run, nodes, unschedulable));
  }

  private static CompletableFuture<Void> cordon(
      KubectlRun run, List<Tree> nodes, boolean unschedulable) {
    String operation = unschedulable ? "cordoned" : "uncordoned";
    return run.each(
        run.hasFailed() ? List.<Tree>of() : nodes,
        node -> {
          if (node.flag("spec.unschedulable") == unschedulable) {
            run.report(node, "already " + operation);
            return KubectlRun.done();
          }
          return run.change(
              node,
              Tree.EMPTY.with("spec.unschedulable", unschedulable ? (Object) true : Tree.Null.NULL),
              operation);
        });
  }

  static CompletableFuture<Void> drain(KubectlRun run) {
    run.line().nanos("timeout");
    var pending = new ArrayList<String>();
    return nodes(run)
        .thenCompose(nodes ->
            cordon(run, nodes, true)
                .thenCompose(_ ->
                    run.each(
                        run.hasFailed() ? List.<Tree>of() : nodes,
                        node -> new KubectlDrain(run, node).start(pending))))
        .thenRun(() -> {
          if (!pending.isEmpty()) {
            run.printError(
                "There are pending nodes to be drained:\n " + String.join("\n ", pending));
          }
        });
  }

  private CompletableFuture<Void> start(List<String> pending) {
    return run.list(ApiKind.POD, "", "", "spec.nodeName=" + node.name())
        .thenCompose(this::empty)
        .thenAccept(problems -> {
          if (problems.isEmpty()) {
            run.report(node, "drained");
          } else {
            pending.add(node.name());
            run.printError(
                "error: unable to drain node \"%s\" due to error: %s, continuing command..."
                    .formatted(node.name(), joined(problems)));
            problems.forEach(problem -> run.fail(KubectlException.fatal(problem, 1)));
          }
        });
  }

  private static String joined(List<String> problems) {
    return problems.size() == 1 ? problems.getFirst() : problems.toString();
  }

  /** Evicts the pods concurrently, and returns what prevented it. */
  private CompletableFuture<List<String>> empty(List<Tree> pods) {
    var errors = new LinkedHashMap<String, List<String>>();
    var warnings = new LinkedHashMap<String, List<String>>();
    List<Tree> evicted =
        pods.stream()
            .filter(pod ->
                isEvicted(
                    pod,
                    error ->
                        errors
                            .computeIfAbsent("cannot delete " + error, _ -> new ArrayList<>())
                            .add(pod.key()),
                    warning ->
                        warnings.computeIfAbsent(warning, _ -> new ArrayList<>()).add(pod.key())))
            .toList();
    if (!errors.isEmpty()) {
      return CompletableFuture.completedFuture(lines(errors));
    } else if (!warnings.isEmpty()) {
      run.warn(String.join("; ", lines(warnings)));
    }
    var problems = new ArrayList<String>();
    var left = new ArrayList<String>();
    for (Tree pod : evicted) {
      var ended = new CompletableFuture<Void>();
      evictions.put(pod.key(), ended);
      evict(pod, ended);
    }
    return CompletableFuture.allOf(
            evicted.stream()
                .map(pod ->
                    await(pod)
                        .exceptionally(failure -> {
                          problems.add(KubectlException.of(failure).getMessage());
                          left.add("pod/" + pod.name());
                          return null;
                        }))
                .toArray(CompletableFuture[]::new))
        .thenApply(_ -> {
          if (!problems.isEmpty()) {
            run.printError(
                "There are pending pods in node \"%s\" when an error occurred: %s\n%s"
                    .formatted(node.name(), joined(problems), String.join("\n", left)));
          }
          return problems;
        });
  }

  private static List<String> lines(Map<String, List<String>> podsByText) {
    return podsByText.entrySet().stream()
        .map(entry -> entry.getKey() + ": " + String.join(", ", entry.getValue()))
        .toList();
  }

  private boolean isEvicted(Tree pod, Consumer<String> error, Consumer<String> warning) {
    Tree owner = Owners.controller(pod);
    if (pod.annotations().get("kubernetes.io/config.mirror") != null) {
      return false;
    } else if (Pods.isFinished(pod)) {
      return true;
    } else if (ApiKind.DAEMON_SET.controls(pod)) {
      if (line.flag("ignore-daemonsets")) {
        warning.accept("ignoring DaemonSet-managed Pods");
      } else {
        error.accept("DaemonSet-managed Pods (use --ignore-daemonsets to ignore)");
      }
      return false;
    } else if (!line.flag("delete-emptydir-data")
        && pod.trees("spec.volumes").stream().anyMatch(volume -> volume.has("emptyDir"))) {
      error.accept("Pods with local storage (use --delete-emptydir-data to override)");
    } else if (owner.isEmpty() && line.flag("force")) {
      warning.accept("deleting Pods that declare no controller");
    } else if (owner.isEmpty()) {
      // kubectl 1.34 says "cannot delete" twice here.
      error.accept("cannot delete Pods that declare no controller (use --force to override)");
    }
    return true;
  }

  private CompletableFuture<Void> await(Tree pod) {
    long timeoutNanos = line.nanos("timeout");
    Function<String, KubectlException> timeout =
        doing ->
            new KubectlException(
                "error when "
                    + doing
                    + ": global timeout reached: "
                    + GoDuration.format(timeoutNanos));
    long deadlineNanos = run.connection().dateNanos() + timeoutNanos;
    return run.connection()
        .within(timeoutNanos, evictions.get(pod.key()), timeout.apply(evicting(pod)))
        .thenCompose(_ ->
            run.connection()
                .within(
                    timeoutNanos == 0
                        ? 0
                        : Math.max(1, deadlineNanos - run.connection().dateNanos()),
                    KubectlDelete.gone(run, pod),
                    timeout.apply(
                        "waiting for pod \"%s\" in namespace \"%s\" to terminate"
                            .formatted(pod.name(), pod.namespace()))))
        .thenRun(() -> run.report(pod, line.flag("disable-eviction") ? "deleted" : "evicted"));
  }

  private static String evicting(Tree pod) {
    return "evicting pods/\"%s\" -n \"%s\"".formatted(pod.name(), pod.namespace());
  }

  /** Requests an eviction, again and again while a disruption budget forbids it. */
  private void evict(Tree pod, CompletableFuture<Void> accepted) {
    if (accepted.isDone()) {
      return;
    }
    Tree options =
        Tree.of(
            "gracePeriodSeconds",
            line.number("grace-period").filter(seconds -> seconds >= 0).orElse(null));
    var request =
        new ApiRequest(
            ApiRequest.Verb.DELETE,
            ApiKind.POD,
            pod.namespace(),
            pod.name(),
            "",
            options,
            Tree.EMPTY);
    if (!line.flag("disable-eviction")) {
      run.print("evicting pod " + pod.key());
      Tree eviction =
          ApiKind.POD
              .named(pod.namespace(), pod.name())
              .putAll(
                  Tree.of("apiVersion", "policy/v1", "kind", "Eviction", "deleteOptions", options));
      request =
          new ApiRequest(
              ApiRequest.Verb.CREATE,
              ApiKind.POD,
              pod.namespace(),
              pod.name(),
              "eviction",
              eviction,
              Tree.EMPTY);
    }
    var _ =
        KubectlRun.orEmpty(run.send(request))
            .whenComplete((_, failure) -> {
              if (failure == null) {
                accepted.complete(null);
              } else if (failure.getCause() instanceof KubectlException error
                  && error.code() == 429) {
                run.printError(
                    "error when "
                        + evicting(pod)
                        + " (will retry after 5s): "
                        + error.getMessage());
                ApiConnection.atEnd(
                    run.connection().sleep(RETRY_NANOS), () -> evict(pod, accepted));
              } else {
                accepted.completeExceptionally(
                    failure.getCause() instanceof KubectlException error
                        ? new KubectlException(
                            "error when " + evicting(pod) + ": " + error.getMessage())
                        : failure);
              }
            });
  }
}
