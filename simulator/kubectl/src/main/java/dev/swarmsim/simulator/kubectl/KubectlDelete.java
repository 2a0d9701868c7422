package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code kubectl delete}, which waits until the objects are gone. */
final class KubectlDelete {
  private KubectlDelete() {}

  static CompletableFuture<Void> start(KubectlRun run) {
    KubectlLine line = run.line();
    var selection = new ObjectSelection(run, line.arguments(), false);
    Tree options = options(run);
    long timeoutNanos = line.nanos("timeout");
    boolean waits = line.flag("wait", true);
    var deleted = new ArrayList<Tree>();
    return run.each(
            selection.parts(),
            part ->
                (part.name().isEmpty()
                        ? selection.fetch(part)
                        : CompletableFuture.completedFuture(
                            List.of(
                                part.type()
                                    .typed(
                                        part.type().kind().named(part.namespace(), part.name())))))
                    .thenCompose(objects ->
                        run.each(objects, object -> delete(run, part, object, options, deleted))))
        .thenCompose(_ -> {
          if (deleted.isEmpty()
              && !run.hasFailed()
              && selection.parts().stream().allMatch(part -> part.name().isEmpty())) {
            run.print("No resources found");
          }
          return run.each(
              waits && !run.hasFailed() ? deleted : List.<Tree>of(),
              object ->
                  run.connection()
                      .within(
                          timeoutNanos,
                          gone(run, object),
                          new KubectlException(
                              "timed out waiting for the condition on "
                                  + run.typeOf(object).resource().plural()
                                  + "/"
                                  + object.name())));
        });
  }

  /** Completes when an object no longer exists, or another has its name. */
  static CompletableFuture<Void> gone(KubectlRun run, Tree object) {
    return run.connection()
        .watch(
            KubectlRun.kindOf(object),
            object,
            now -> now.isEmpty() || !now.uid().equals(object.uid()));
  }

  private static Tree options(KubectlRun run) {
    KubectlLine line = run.line();
    long grace = line.number("grace-period").orElse(-1L);
    if (line.flag("now") && grace != -1) {
      throw new KubectlException("--now and --grace-period cannot be specified together");
    } else if (line.flag("force") && grace > 0) {
      throw new KubectlException(
          "--force and --grace-period greater than 0 cannot be specified together");
    } else if (line.flag("force")) {
      run.warn(
          "Immediate deletion does not wait for confirmation that the running resource has been"
              + " terminated. The resource may continue to run on the cluster indefinitely.");
    }
    grace = line.flag("now") ? 1 : line.flag("force") ? 0 : grace == 0 ? 1 : grace;
    String cascade = line.text("cascade", "true");
    return Tree.of(
        "gracePeriodSeconds",
        grace < 0 ? null : grace,
        "propagationPolicy",
        switch (cascade) {
          case "true", "background" -> "Background";
          case "foreground" -> "Foreground";
          case "orphan" -> "Orphan";
          default ->
              throw new KubectlException(
                  "invalid cascade value ("
                      + cascade
                      + "). Must be \"background\", \"foreground\", or \"orphan\"");
        });
  }

  private static CompletableFuture<Void> delete(
      KubectlRun run, ObjectSelection.Part part, Tree object, Tree options, List<Tree> deleted) {
    CompletableFuture<Tree> sent =
        run.send(
            part.type()
                .typed(
                    new ApiRequest(
                        ApiRequest.Verb.DELETE,
                        part.type().kind(),
                        object.namespace(),
                        object.name(),
                        "",
                        options,
                        Tree.EMPTY)));
    return (run.line().flag("ignore-not-found") || part.name().isEmpty()
            ? KubectlRun.orEmpty(sent)
            : sent)
        .exceptionally(KubectlRun.rethrow(error -> error.when("deleting", part.source())))
        .thenAccept(response -> {
          if (!response.isEmpty()) {
            deleted.add(object.with("metadata.uid", response.text("details.uid", response.uid())));
            run.print(
                message(
                    part.type(), object, run.line().flag("force") ? "force deleted" : "deleted"));
          }
        });
  }

  static String message(ObjectType type, Tree object, String operation) {
    String where = type.isNamespaced() ? " from " + object.namespace() + " namespace" : "";
    return "%s \"%s\" %s%s".formatted(type, object.name(), operation, where);
  }
}
