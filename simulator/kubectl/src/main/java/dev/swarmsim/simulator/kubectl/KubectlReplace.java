package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.concurrent.CompletableFuture;

/** {@code kubectl replace}: an update, or with {@code --force} a deletion and a creation. */
final class KubectlReplace {
  private static final String VERSION = "metadata.resourceVersion";

  private KubectlReplace() {}

  static CompletableFuture<Void> start(KubectlRun run) {
    KubectlLine line = run.line();
    if (!line.has("filename")) {
      throw new KubectlException("must specify one of -f and -k");
    } else if (line.has("grace-period") && !line.flag("force")) {
      throw new KubectlException("--grace-period must have --force specified");
    } else if (line.flag("force") && (run.isDryRun("client") || run.isDryRun("server"))) {
      throw new KubectlException("--dry-run can not be used when --force is set");
    }
    return run.each(
        KubectlCreate.manifests(run, "replace"),
        manifest -> {
          Tree given = manifest.object();
          boolean saves =
              line.flag("save-config")
                  || given.annotations().get(KubectlApply.LAST_APPLIED) != null;
          Tree object = saves ? KubectlApply.annotated(given) : given;
          return (line.flag("force")
                  ? recreate(run, manifest.type(), object)
                  : update(run, manifest.type(), object))
              .thenAccept(replaced -> run.report(replaced, "replaced"))
              .exceptionally(
                  KubectlRun.rethrow(error -> error.when("replacing", manifest.source())));
        });
  }

  private static CompletableFuture<Tree> update(KubectlRun run, ObjectType type, Tree object) {
    if (run.isDryRun("client")) {
      return CompletableFuture.completedFuture(object);
    }
    // A manifest without a version replaces whatever the server has.
    CompletableFuture<Tree> versioned =
        object.has(VERSION)
            ? CompletableFuture.completedFuture(object)
            : run.send(type.typed(ApiRequest.get(type.kind(), object.namespace(), object.name())))
                .thenApply(live -> object.with(VERSION, live.text(VERSION)));
    return versioned.thenCompose(whole ->
        run.send(KubectlCreate.validated(run, type.typed(ApiRequest.update(type.kind(), whole)))));
  }

  private static CompletableFuture<Tree> recreate(KubectlRun run, ObjectType type, Tree object) {
    long grace = run.line().number("grace-period").orElse(-1L);
    Tree options =
        Tree.of("gracePeriodSeconds", grace < 0 ? null : grace, "propagationPolicy", "Background");
    ApiRequest creation =
        KubectlCreate.validated(
            run, type.typed(ApiRequest.create(type.kind(), object.without(VERSION))));
    ApiRequest deletion =
        new ApiRequest(
            ApiRequest.Verb.DELETE,
            type.kind(),
            object.namespace(),
            object.name(),
            "",
            options,
            Tree.EMPTY);
    return KubectlRun.orEmpty(run.send(type.typed(deletion)))
        .thenCompose(response -> {
          if (response.isEmpty() || Replayed.REHEARSED.isSet(run.line())) {
            return KubectlRun.done();
          }
          run.print(KubectlDelete.message(type, object, "deleted"));
          return KubectlDelete.gone(
              run, object.with("metadata.uid", response.text("details.uid", response.uid())));
        })
        .thenCompose(_ -> run.send(creation));
  }
}
