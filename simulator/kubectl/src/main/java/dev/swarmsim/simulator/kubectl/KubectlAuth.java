package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.access.Access;
import dev.swarmsim.kubernetes.access.ApiUser;
import dev.swarmsim.kubernetes.access.Authorizer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * {@code kubectl auth can-i}, and the flags {@code --as} and {@code --as-group} of all commands.
 */
final class KubectlAuth {
  private KubectlAuth() {}

  static void impersonate(KubectlRun run) {
    KubectlLine line = run.line();
    if (Replayed.FIRST_FORMAT.isSet(line) && line.has("as")) {
      throw line.unknown("--as");
    } else if (line.has("as")) {
      run.connection().actAs(ApiUser.named(line.text("as"), line.all("as-group")));
    } else if (line.has("as-group")) {
      throw new KubectlException(
          "requesting uid, groups or user-extra without impersonating a user");
    }
  }

  static CompletableFuture<Void> canI(KubectlRun run) {
    Access access = access(run);
    return run.connection()
        .<Boolean>call((_, server, response) ->
            server.withRoles(
                failed -> response.completeExceptionally(new KubectlException(failed)),
                () ->
                    response.complete(
                        !run.connection().lacksRoles()
                            && new Authorizer(server.cache().objects())
                                .allows(run.connection().identity(), access))))
        .thenAccept(allowed -> {
          run.print(allowed ? "yes" : "no");
          run.end(allowed ? 0 : 1);
        });
  }

  private static Access access(KubectlRun run) {
    List<String> words = run.line().arguments();
    if (words.size() != 2) {
      throw KubectlException.usage(
          "you must specify two arguments: verb resource or verb resource/resourceName",
          "auth can-i");
    } else if (words.getLast().startsWith("/")) {
      return Access.toPath(words.getFirst(), words.getLast());
    }
    String[] target = (words.getLast() + "/").split("/", -1);
    String namespace = run.line().flag("all-namespaces") ? "" : run.namespace();
    return target[0].equals("*")
        ? new Access(words.getFirst(), "", "*", namespace, "", "")
        : Access.to(
            words.getFirst(),
            ObjectSelection.kind(run, target[0]).resource(),
            run.line().text("subresource"),
            namespace,
            target[1]);
  }
}
