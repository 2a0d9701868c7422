package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.kubectl.text.JsonPath;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code kubectl wait}. All objects share one timeout. */
final class KubectlWait {
  private static final Pattern CONDITION = Pattern.compile("(?i)condition=([^=]+)(?:=(.*))?");
  private static final Pattern PATH =
      Pattern.compile("jsonpath=(\\{.+\\}|[^={]+)(?:=['\"]?(.+?)['\"]?)?");
  private static final long POLL_NANOS = 500 * Times.MILLISECOND;

  /** The time that an object gets for one check, even after the timeout. */
  private static final long CHECK_NANOS = 10 * Times.MILLISECOND;

  private final KubectlRun run;
  private final String goal;
  private final long deadlineNanos;

  KubectlWait(KubectlRun run) {
    this.run = run;
    this.goal = run.line().text("for");
    long timeoutNanos = run.line().has("timeout") ? run.line().nanos("timeout") : 30 * Times.SECOND;
    long weekNanos = 7 * 24 * 60 * Times.MINUTE;
    this.deadlineNanos =
        run.connection().dateNanos()
            + (timeoutNanos < 0 ? weekNanos : Math.min(timeoutNanos, 52 * weekNanos));
  }

  CompletableFuture<Void> start() {
    if (run.line().all("for").size() > 1) {
      throw KubectlException.needsServe("more than one --for");
    }
    Predicate<Tree> test = test();
    var selection = new ObjectSelection(run, run.line().arguments(), false);
    var objects = new ArrayList<Tree>();
    return run.each(selection.parts(), part -> find(selection, part).thenAccept(objects::addAll))
        .thenCompose(_ -> {
          if (objects.isEmpty() && !run.hasFailed() && !goal.equals("delete")) {
            throw new KubectlException("no matching resources found");
          }
          return run.each(objects, object -> await(object, test));
        });
  }

  /** Fetches objects. For {@code create} and {@code delete}, a missing one is no error. */
  private CompletableFuture<List<Tree>> find(ObjectSelection selection, ObjectSelection.Part part) {
    return selection
        .fetch(part)
        .exceptionally(failure -> {
          KubectlException error = KubectlException.of(failure);
          if (error.code() != 404 || !goal.matches("create|delete")) {
            throw error;
          }
          return List.of();
        })
        .thenCompose(found -> {
          if (!found.isEmpty() || !goal.equals("create")) {
            return CompletableFuture.completedFuture(found);
          } else if (run.connection().dateNanos() >= deadlineNanos) {
            throw new KubectlException("timed out waiting for the condition");
          }
          return run.connection().sleep(POLL_NANOS).thenCompose(_ -> find(selection, part));
        });
  }

  private CompletableFuture<Void> await(Tree object, Predicate<Tree> test) {
    CompletableFuture<Void> met =
        goal.equals("delete")
            ? KubectlDelete.gone(run, object)
            : run.connection()
                .watch(KubectlRun.kindOf(object), object, now -> !now.isEmpty() && test.test(now));
    String name = run.typeOf(object).resource().plural() + "/" + object.name();
    return run.connection()
        .within(
            Math.max(CHECK_NANOS, deadlineNanos - run.connection().dateNanos()),
            met,
            new KubectlException("timed out waiting for the condition on " + name))
        .thenRun(() -> run.report(object, "condition met"));
  }

  private Predicate<Tree> test() {
    Matcher condition = CONDITION.matcher(goal);
    Matcher path = PATH.matcher(goal);
    if (condition.matches()) {
      String status = condition.group(2) == null ? "true" : condition.group(2);
      return object -> hasCondition(object, condition.group(1), status);
    } else if (path.matches()) {
      return object -> hasValue(object, path.group(1), path.group(2));
    } else if (!goal.matches("create|delete")) {
      throw new KubectlException("unrecognized condition: \"" + goal + "\"");
    }
    return _ -> true;
  }

  /** Tests a condition. A condition that was observed for an earlier generation does not count. */
  private static boolean hasCondition(Tree object, String type, String status) {
    long generation = object.number("metadata.generation");
    long observed = object.number("status.observedGeneration", generation);
    return object.trees("status.conditions").stream()
        .filter(one -> one.text("type").equalsIgnoreCase(type))
        .filter(one -> one.number("observedGeneration", observed) >= generation)
        .anyMatch(one -> one.text("status").equalsIgnoreCase(status));
  }

  /** Tests the value at a path. If {@code expected} is null, any value passes. */
  private static boolean hasValue(Tree object, String path, String expected) {
    List<Object> values = ObjectPrinter.find(object, path);
    if (values.isEmpty() || expected == null) {
      return !values.isEmpty();
    } else if (values.size() > 1) {
      throw new KubectlException("given jsonpath expression matches more than one value");
    } else if (values.getFirst() instanceof Tree || values.getFirst() instanceof List) {
      throw new KubectlException(
          "jsonpath leads to a nested object or list which is not supported");
    }
    return JsonPath.text(values.getFirst()).strip().equals(expected.strip());
  }
}
