package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kubectl.describe.Describers;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** {@code kubectl describe}. A name that no object has is taken as a prefix. */
final class KubectlDescribe {
  private KubectlDescribe() {}

  static CompletableFuture<Void> start(KubectlRun run) {
    if (run.line().arguments().isEmpty() && !run.line().has("filename")) {
      throw new KubectlException(
          "You must specify the type of resource to describe. Use \"kubectl api-resources\" for a"
              + " complete list of supported resources.");
    }
    var selection = new ObjectSelection(run, run.line().arguments(), true);
    var texts = new ArrayList<String>();
    var matched = new ArrayList<String>();
    return run.each(
            selection.parts(),
            part ->
                selection
                    .fetch(part)
                    .thenCompose(objects -> describe(run, part, objects, texts::add))
                    .exceptionallyCompose(failure ->
                        withPrefix(run, part, KubectlException.of(failure))
                            .thenCompose(objects ->
                                describe(
                                    run,
                                    part,
                                    objects,
                                    text -> {
                                      run.print(text);
                                      matched.add(text);
                                    }))))
        .thenRun(() -> {
          run.write(1, String.join("\n\n", texts));
          if (texts.isEmpty() && matched.isEmpty()) {
            selection.reportNone();
          }
        });
  }

  private static CompletableFuture<List<Tree>> withPrefix(
      KubectlRun run, ObjectSelection.Part part, KubectlException error) {
    if (error.code() != 404) {
      throw error;
    }
    return run.list(part.type(), part.namespace(), "", "")
        .thenApply(all -> {
          List<Tree> found =
              all.stream().filter(object -> object.name().startsWith(part.name())).toList();
          if (found.isEmpty()) {
            throw error;
          }
          return found;
        });
  }

  private static CompletableFuture<Void> describe(
      KubectlRun run, ObjectSelection.Part part, List<Tree> objects, Consumer<String> texts) {
    if (objects.isEmpty()) {
      return KubectlRun.done();
    }
    Describers.Describer describer = Describers.of(part.type().kind());
    var related = new EnumMap<ApiKind, List<Tree>>(ApiKind.class);
    CompletableFuture<Void> fetched = KubectlRun.done();
    for (ApiKind kind : describer.related()) {
      fetched =
          fetched
              .thenCompose(_ -> run.list(kind, part.namespace(), "", ""))
              .thenAccept(list -> related.put(kind, list));
    }
    return fetched.thenRun(() ->
        objects.forEach(object ->
            texts.accept(describer.describe(object, related, run.connection().dateNanos()))));
  }
}
