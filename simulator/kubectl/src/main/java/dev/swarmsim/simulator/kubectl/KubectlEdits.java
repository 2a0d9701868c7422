package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The commands that patch a few fields: {@code scale}, {@code set image}, {@code label}, {@code
 * annotate} and {@code patch}.
 */
final class KubectlEdits {
  private static final String LABEL_VALUE = "(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?";

  private KubectlEdits() {}

  /**
   * The arguments that name objects, and those after them such as {@code key=value} and {@code
   * key-}.
   */
  record Changes(List<String> objects, List<String> pairs) {
    static Changes of(KubectlLine line, String what) {
      Predicate<String> isPair =
          word -> word.indexOf('=') > 0 || (word.endsWith("-") && word.length() > 1);
      List<String> pairs = line.arguments().stream().dropWhile(isPair.negate()).toList();
      pairs.stream()
          .filter(isPair.negate())
          .findFirst()
          .ifPresent(word -> {
            throw new KubectlException(
                "all resources must be specified before %s changes: %s".formatted(what, word));
          });
      List<String> objects = line.arguments().subList(0, line.arguments().size() - pairs.size());
      if (objects.isEmpty() && !line.has("filename")) {
        throw new KubectlException(
            "one or more resources must be specified as <resource> <name> or <resource>/<name>");
      } else if (pairs.isEmpty()) {
        throw new KubectlException("at least one " + what + " update is required");
      }
      return new Changes(objects, pairs);
    }
  }

  static CompletableFuture<Void> scale(KubectlRun run) {
    KubectlLine line = run.line();
    line.required("replicas");
    long replicas = line.number("replicas").orElseThrow();
    Optional<Long> expected = line.number("current-replicas");
    if (replicas < 0) {
      throw new KubectlException(
          "The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0");
    }
    return new ObjectSelection(run, line.arguments(), false)
        .fetch()
        .thenCompose(objects -> {
          if (objects.isEmpty()) {
            throw new KubectlException(("no objects passed to scale " + run.takeErrors()).strip());
          }
          return run.each(objects, object -> scale(run, object, replicas, expected));
        });
  }

  /** Like kubectl, it reads the object again after a conflict, and checks the count again. */
  private static CompletableFuture<Void> scale(
      KubectlRun run, Tree object, long replicas, Optional<Long> expected) {
    ObjectType type = run.typeOf(object);
    String path =
        type.custom().map(custom -> custom.scalePath("specReplicas")).orElse("spec.replicas");
    if (!type.resource().subresources().contains("scale")) {
      throw new KubectlException(ApiError.noSuchResource().result());
    } else if (expected.isPresent() && expected.get() != object.number(path)) {
      throw new KubectlException(
          "Expected replicas to be %d, was %d".formatted(expected.get(), object.number(path)));
    }
    Tree patch =
        Tree.EMPTY
            .with("spec.replicas", replicas)
            .with(
                "metadata.resourceVersion",
                expected.isPresent() ? object.text("metadata.resourceVersion") : null);
    return run.send(KubectlRun.patch(object, "merge", patch).at("scale"))
        .thenRun(() -> run.report(object, "scaled"))
        .exceptionallyCompose(failure ->
            expected.isPresent() && KubectlException.of(failure).code() == 409
                ? run.send(
                        type.typed(ApiRequest.get(type.kind(), object.namespace(), object.name())))
                    .thenCompose(current -> scale(run, current, replicas, expected))
                : CompletableFuture.failedFuture(failure));
  }

  static CompletableFuture<Void> setImage(KubectlRun run) {
    Changes changes = Changes.of(run.line(), "image");
    return new ObjectSelection(run, changes.objects(), false)
        .each(object -> {
          String spec =
              switch (KubectlRun.kindOf(object)) {
                case POD -> "spec";
                case CRON_JOB -> "spec.jobTemplate.spec.template.spec";
                case DEPLOYMENT, REPLICA_SET, DAEMON_SET, STATEFUL_SET, JOB -> "spec.template.spec";
                default ->
                    throw new KubectlException(
                        ObjectPrinter.name(object)
                            + " is not a pod and does not have a pod template");
              };
          Tree patch = Tree.EMPTY;
          for (String change : changes.pairs()) {
            String[] pair = change.split("=", 2);
            boolean found = false;
            for (String list : List.of(spec + ".containers", spec + ".initContainers")) {
              for (Tree container : object.trees(list)) {
                if (pair.length == 2
                    && (pair[0].equals("*") || pair[0].equals(container.text("name")))) {
                  found = true;
                  patch =
                      container.text("image").equals(pair[1])
                          ? patch
                          : patch
                              .plus(list, Tree.of("name", container.text("name"), "image", pair[1]))
                              .with(
                                  list.replaceFirst("\\w+$", "\\$setElementOrder/$0"),
                                  object.trees(list).stream()
                                      .map(one -> Tree.of("name", one.text("name")))
                                      .toList());
                }
              }
            }
            if (!found) {
              run.fail(new KubectlException("unable to find container named \"" + pair[0] + "\""));
            }
          }
          return patch.isEmpty()
              ? KubectlRun.done()
              : run.change(object, patch, "image updated")
                  .exceptionally(
                      KubectlRun.rethrow(error ->
                          new KubectlException(
                              "failed to patch image update to pod template: "
                                  + error.getMessage())));
        });
  }

  /** Changes the {@code labels} or the {@code annotations}. */
  static CompletableFuture<Void> metadata(KubectlRun run, String map) {
    boolean labels = map.equals("labels");
    Changes changes = Changes.of(run.line(), labels ? "label" : "annotation");
    for (String pair : labels ? changes.pairs() : List.<String>of()) {
      if (pair.contains("=") && !pair.split("=", 2)[1].matches(LABEL_VALUE)) {
        throw new KubectlException(
            ("invalid label value: \"%s\": a valid label must be an empty string or consist of"
                    + " alphanumeric characters, '-', '_' or '.', and must start and end with an"
                    + " alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex"
                    + " used for validation is '%s')")
                .formatted(pair, LABEL_VALUE));
      }
    }
    return new ObjectSelection(run, changes.objects(), false)
        .each(object -> {
          Tree before = object.tree("metadata." + map);
          Tree patch = Tree.EMPTY;
          Tree after = before;
          for (String change : changes.pairs()) {
            String[] pair = change.split("=", 2);
            String key = pair.length == 2 ? pair[0] : change.substring(0, change.length() - 1);
            if (pair.length == 1 && labels && before.get(key) == null) {
              run.print("label \"" + key + "\" not found.");
            } else if (pair.length == 2
                && before.get(key) instanceof String old
                && !old.equals(pair[1])
                && !run.line().flag("overwrite")
                && !key.equals("kubernetes.io/change-cause")) {
              throw new KubectlException(
                  (labels
                          ? "'%s' already has a value (%s), and --overwrite is false"
                          : "--overwrite is false but found the following declared"
                              + " annotation(s): '%s' already has a value (%s)")
                      .formatted(key, old));
            }
            patch = patch.put(key, pair.length == 2 ? pair[1] : Tree.Null.NULL);
            after = after.put(key, pair.length == 2 ? pair[1] : null);
          }
          String operation =
              !labels
                  ? "annotated"
                  : after.equals(before)
                      ? "not labeled"
                      : after.size() < before.size() ? "unlabeled" : "labeled";
          return run.change(object, Tree.EMPTY.with("metadata." + map, patch), operation);
        });
  }

  static CompletableFuture<Void> patch(KubectlRun run) {
    KubectlLine line = run.line();
    String type = line.text("type", "strategic");
    if (!line.has("patch")) {
      throw new KubectlException(
          "must specify --patch or --patch-file containing the contents of the patch");
    } else if (!type.matches("json|merge|strategic")) {
      throw new KubectlException(
          "--type must be one of [json merge strategic], not \"" + type + "\"");
    }
    String subresource = line.text("subresource");
    if (!subresource.matches("|status|scale")) {
      throw KubectlException.needsServe("--subresource=" + subresource);
    }
    Object patch;
    try {
      patch = ManifestYaml.read(line.text("patch"));
    } catch (IllegalArgumentException malformed) {
      throw new KubectlException(
          "unable to parse %s: %s"
              .formatted(TreeJson.of(line.text("patch")), malformed.getMessage()));
    }
    return new ObjectSelection(run, line.arguments(), false)
        .each(object ->
            run.send(KubectlRun.patch(object, type, patch).at(subresource))
                .thenAccept(changed ->
                    run.report(
                        changed,
                        changed.revision() == object.revision()
                            ? "patched (no change)"
                            : "patched")));
  }
}
