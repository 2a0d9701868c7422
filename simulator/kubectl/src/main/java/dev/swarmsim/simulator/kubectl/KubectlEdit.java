package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.kubectl.text.GoYaml;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import dev.swarmsim.simulator.machine.CommandConsole;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code kubectl edit}: a patch from what the user changes in the editor, one object at a time. */
final class KubectlEdit {
  private static final String HEADER =
      """
      # Please edit the object below. Lines beginning with a '#' will be ignored,
      # and an empty file will abort the edit. If an error occurs while saving this file will be
      # reopened with the relevant failures.
      #
      """;

  private final KubectlRun run;
  private final CommandConsole console;

  KubectlEdit(KubectlRun run) {
    this.run = run;
    this.console = run.requireConsole("`edit`", "use `kubectl patch` or `kubectl apply`");
  }

  CompletableFuture<Void> start() {
    return new ObjectSelection(run, run.line().arguments(), true)
        .fetch()
        .thenCompose(objects -> {
          if (objects.isEmpty() && !run.hasFailed()) {
            throw new KubectlException("edit cancelled, no objects found");
          }
          return run.each(
              objects, object -> edit(object, GoYaml.of(ObjectPrinter.visible(object)), ""));
        });
  }

  private static String fileName(Tree object) {
    return "kubectl-edit-" + object.name() + ".yaml";
  }

  /** Opens the editor, with the error of the last attempt as a comment. */
  private CompletableFuture<Void> edit(Tree object, String text, String error) {
    String comment = error.lines().map(row -> "# " + row + "\n").collect(Collectors.joining());
    return console
        .edit(fileName(object), HEADER + comment + text)
        .exceptionally(failure -> {
          Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
          if (cause instanceof UncheckedIOException) {
            throw new KubectlException(
                "there is no editor here; use `kubectl patch` or `kubectl apply`");
          }
          throw new CompletionException(cause);
        })
        .thenCompose(saved -> {
          String edited = saved.orElse(text).replaceAll("(?m)^#.*\n?", "");
          if (edited.equals(text) && !error.isEmpty()) {
            run.write(2, error);
            String copy = "/tmp/" + fileName(object);
            console.write(copy, text);
            run.printError("A copy of your changes has been stored to \"" + copy + "\"");
            throw new KubectlException("Edit cancelled, no valid changes were saved.");
          } else if (edited.isBlank()) {
            run.printError("Edit cancelled, saved file was empty.");
            return KubectlRun.done();
          }
          return save(object, edited);
        });
  }

  private CompletableFuture<Void> save(Tree object, String text) {
    Object value;
    try {
      value = ManifestYaml.read(text);
    } catch (IllegalArgumentException malformed) {
      return edit(
          object, text, "The edited file had a syntax error: " + malformed.getMessage() + "\n");
    }
    Tree before = (Tree) ManifestYaml.read(GoYaml.of(ObjectPrinter.visible(object)));
    if (!(value instanceof Tree edited)
        || !Stream.of("apiVersion", "kind", "metadata.name", "metadata.namespace")
            .allMatch(path -> edited.text(path).equals(before.text(path)))) {
      throw new KubectlException(
          "At least one of apiVersion, kind, name and namespace was changed");
    } else if (edited.equals(before)) {
      run.printError("Edit cancelled, no changes made.");
      return KubectlRun.done();
    }
    Tree patch = KubectlApply.difference(run.typeOf(object), before, edited);
    if (Replayed.SUCCEEDED.isSet(run.line())) {
      // The saved text has the values that the server chose in the recording.
      for (String field : List.of("uid", "resourceVersion", "generation", "creationTimestamp")) {
        patch = patch.without("metadata." + field);
      }
    }
    return run.send(KubectlCreate.validated(run, KubectlRun.patch(object, patch)))
        .thenAccept(changed -> run.report(changed, "edited"))
        .exceptionallyCompose(failure -> {
          KubectlException error = KubectlException.of(failure);
          if (error.code() != 400 && error.code() != 422) {
            throw error;
          }
          return edit(object, text, error.alone());
        });
  }
}
