package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.simulator.kubectl.describe.Describers;
import dev.swarmsim.simulator.kubectl.text.TabbedText;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * {@code kubectl rollout history}, {@code undo}, {@code restart}, {@code pause} and {@code resume}.
 */
final class KubectlRollout {
  private static final String REVISION = "deployment.kubernetes.io/revision";
  private static final String CAUSE = "kubernetes.io/change-cause";

  /** The annotations that belong to a deployment's controller, and that a rollback keeps. */
  private static final Pattern KEPT =
      Pattern.compile(
          "deployment\\.kubernetes\\.io/.*|" + Pattern.quote(KubectlApply.LAST_APPLIED));

  private KubectlRollout() {}

  static ObjectSelection selection(KubectlRun run) {
    if (run.line().arguments().isEmpty() && !run.line().has("filename")) {
      throw new KubectlException("required resource not specified");
    }
    return new ObjectSelection(run, run.line().arguments(), true);
  }

  /**
   * Returns the kind of an object that has rollouts, or throws an error that names the missing
   * part.
   */
  static ApiKind rolling(KubectlRun run, Tree object, String part) {
    ApiKind kind = KubectlRun.kindOf(object);
    if (!hasRollouts(kind)) {
      String name = run.typeOf(object).resource().qualified(object.text("kind"));
      throw new KubectlException(
          "no %s has been implemented for %s"
              .formatted(part, part.equals("status viewer") ? name : "\"" + name + "\""));
    }
    return kind;
  }

  private static boolean hasRollouts(ApiKind kind) {
    return kind == ApiKind.DEPLOYMENT || kind == ApiKind.DAEMON_SET || kind == ApiKind.STATEFUL_SET;
  }

  /** Returns the replica sets or controller revisions of an object, by their numbers. */
  private static CompletableFuture<NavigableMap<Long, Tree>> revisions(
      KubectlRun run, Tree object, String part) {
    ApiKind kind =
        rolling(run, object, part) == ApiKind.DEPLOYMENT
            ? ApiKind.REPLICA_SET
            : ApiKind.CONTROLLER_REVISION;
    return run.list(kind, object.namespace(), Selector.at(object, "spec.selector").toString(), "")
        .thenApply(all -> {
          var revisions = new TreeMap<Long, Tree>();
          all.stream()
              .filter(one -> Owners.controller(one).text("uid").equals(object.uid()))
              .forEach(one ->
                  revisions.put(
                      KubectlCreate.numberOrText(one.annotations().value(REVISION))
                              instanceof Long number
                          ? number
                          : one.number("revision"),
                      one));
          return revisions;
        });
  }

  private static Tree template(Tree revision) {
    return revision
        .tree(revision.has("data") ? "data.spec.template" : "spec.template")
        .put("$patch", null);
  }

  static CompletableFuture<Void> history(KubectlRun run) {
    long wanted = run.line().number("revision").orElse(0L);
    return selection(run)
        .each(object ->
            revisions(run, object, "history viewer")
                .thenAccept(revisions -> {
                  if (wanted == 0) {
                    var table = new TabbedText().line(0, "REVISION\tCHANGE-CAUSE");
                    revisions.forEach((number, one) ->
                        table.line(
                            0,
                            number
                                + "\t"
                                + Objects.requireNonNullElse(
                                    one.annotations().get(CAUSE), "<none>")));
                    run.print(
                        ObjectPrinter.name(object)
                            + " \n"
                            + (revisions.isEmpty()
                                ? "No rollout history found."
                                : table.asDescription()));
                  } else if (revisions.containsKey(wanted)) {
                    Tree revision = revisions.get(wanted);
                    Tree template =
                        revision.annotations().get(CAUSE) instanceof String cause
                            ? template(revision).withAnnotation(CAUSE, cause)
                            : template(revision);
                    run.print(
                        ObjectPrinter.name(object)
                            + " with revision #"
                            + wanted
                            + "\n"
                            + Describers.template(template));
                  } else {
                    throw new KubectlException("unable to find the specified revision");
                  }
                }));
  }

  static CompletableFuture<Void> undo(KubectlRun run) {
    long wanted = run.line().number("to-revision").orElse(0L);
    return selection(run)
        .each(object ->
            revisions(run, object, "rollbacker")
                .thenCompose(revisions -> {
                  boolean deployment = KubectlRun.kindOf(object) == ApiKind.DEPLOYMENT;
                  if (wanted == 0 && revisions.size() < 2) {
                    throw new KubectlException(
                        deployment
                            ? "no rollout history found for deployment \"" + object.name() + "\""
                            : "no last revision to roll back to");
                  }
                  long number = wanted == 0 ? revisions.lowerKey(revisions.lastKey()) : wanted;
                  Tree revision = revisions.get(number);
                  if (revision == null) {
                    throw new KubectlException(
                        "unable to find specified revision " + number + " in history");
                  } else if (object.flag("spec.paused")) {
                    throw new KubectlException(
                        "you cannot rollback a paused deployment; resume it first with"
                            + " 'kubectl rollout resume' and try again");
                  }
                  Tree template = template(revision).withLabel("pod-template-hash", null);
                  if (template.equals(object.tree("spec.template"))) {
                    run.report(
                        object,
                        "skipped rollback (current template already matches revision "
                            + number
                            + ")");
                    return KubectlRun.done();
                  }
                  Tree patch = Tree.EMPTY.with("spec.template", template.put("$patch", "replace"));
                  if (deployment) {
                    patch =
                        patch.with(
                            "metadata.annotations",
                            object
                                .annotations()
                                .mapValues(
                                    (key, _) -> KEPT.matcher(key).matches() ? null : Tree.Null.NULL)
                                .putAll(
                                    revision
                                        .annotations()
                                        .mapValues((key, value) ->
                                            KEPT.matcher(key).matches() ? null : value)));
                  }
                  return run.change(object, patch, "rolled back");
                }));
  }

  static CompletableFuture<Void> restart(KubectlRun run) {
    return selection(run)
        .each(object -> {
          if (!hasRollouts(KubectlRun.kindOf(object))) {
            throw rejected(run, object, "restarting is not supported");
          } else if (object.flag("spec.paused")) {
            throw rejected(
                run, object, "can't restart paused deployment (run rollout resume first)");
          }
          String key = "kubectl.kubernetes.io/restartedAt";
          String now = Times.format(run.connection().dateNanos());
          if (object.tree("spec.template").annotations().value(key).equals(now)) {
            throw new KubectlException(
                "failed to create patch for "
                    + object.name()
                    + ": if restart has already been triggered within the past second, please"
                    + " wait before attempting to trigger another");
          }
          return run.change(
              object,
              Tree.EMPTY.with("spec.template", Tree.EMPTY.withAnnotation(key, now)),
              "restarted");
        });
  }

  static CompletableFuture<Void> pause(KubectlRun run, boolean paused) {
    return selection(run)
        .each(object -> {
          if (KubectlRun.kindOf(object) != ApiKind.DEPLOYMENT) {
            throw rejected(run, object, (paused ? "pausing" : "resuming") + " is not supported");
          } else if (object.flag("spec.paused") == paused) {
            throw rejected(run, object, paused ? "is already paused" : "is not paused");
          }
          return run.change(
              object,
              Tree.EMPTY.with("spec.paused", paused ? (Object) true : Tree.Null.NULL),
              paused ? "paused" : "resumed");
        });
  }

  private static KubectlException rejected(KubectlRun run, Tree object, String problem) {
    ResourceName resource = run.typeOf(object).resource();
    return new KubectlException(
        "%s \"%s\" %s".formatted(resource.qualified(resource.plural()), object.name(), problem));
  }
}
