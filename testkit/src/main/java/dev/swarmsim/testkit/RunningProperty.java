package dev.swarmsim.testkit;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import net.jqwik.api.Assume;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import org.opentest4j.TestAbortedException;

/**
 * Runs the tries of a property, and keeps their shrinking short.
 *
 * <p>jqwik 1.9.3 explores the variants of each candidate that is discarded or fails differently,
 * and does not stop its thread at its time limit. With runs as costly as ours, that does not end.
 * So these candidates count as passed, which rejects them.
 */
final class RunningProperty {
  private final Method method;
  private final String test;
  private final boolean shrinks;
  private final PropertyCoverage coverage;

  /** Weak, because shrinking drops most failures. */
  private final Map<Throwable, FailureReport> reports =
      Collections.synchronizedMap(new WeakHashMap<>());

  // jqwik shrinks on another thread.
  private volatile Optional<Failure> smallest = Optional.empty();
  private volatile FailureCause cause = FailureCause.UNKNOWN;
  private volatile boolean shrinking;
  private volatile boolean ended;

  /**
   * A failed try with a cluster.
   *
   * @param signature equal for the same failure
   * @param seeds those of its clusters
   */
  private record Failure(
      List<Object> parameters, List<Object> signature, List<Long> seeds, FailureReport report) {
    /** A smaller seed is no simpler, and jqwik would try hundreds before it turns to the faults. */
    boolean hasOtherSeedThan(List<Object> candidate) {
      for (int i = 0; i < parameters.size(); i++) {
        if (parameters.get(i) instanceof Long value
            && seeds.contains(value)
            && !value.equals(candidate.get(i))) {
          return true;
        }
      }
      return false;
    }
  }

  RunningProperty(Method method, String label, boolean shrinks) {
    this.shrinks = shrinks;
    this.method = method;
    this.test = FailureFiles.name(method.getDeclaringClass().getName(), method.getName());
    this.coverage = new PropertyCoverage(label);
  }

  TryExecutionResult run(TryExecutor executor, List<Object> parameters) {
    Optional<Failure> before = smallest;
    if (ended || (before.isPresent() && before.get().hasOtherSeedThan(parameters))) {
      return TryExecutionResult.satisfied();
    }
    var current = new PropertyTry(test, () -> Assume.that(false));
    TryExecutionResult result = current.during(() -> execute(current, executor, parameters));
    if (result.isSatisfied() && current.ignoresItsTimeline(parameters)) {
      current.warn("its timeline was not played; pass it to inject or alwaysUnder");
    }
    if (!shrinking) {
      coverage.add(current, result.isInvalid());
    }
    shrinking |= result.isFalsified();
    if (!result.isFalsified() || current.clusters().isEmpty()) {
      return before.isPresent() ? TryExecutionResult.satisfied() : result;
    }

    FailureReport report = current.report(result.throwable());
    List<Object> signature =
        List.of(
            report.kind(),
            result.throwable().map(Object::getClass),
            result.throwable().flatMap(this::line));
    if (before.isPresent() && !before.get().signature().equals(signature)) {
      return TryExecutionResult.satisfied();
    }
    if (before.isPresent() && !cause.isCauseOf(report)) {
      return TryExecutionResult.satisfied();
    }
    if (before.isEmpty() && shrinks) {
      // jqwik's time limit for shrinking begins only after this try.
      cause = FailureCause.of(report);
      current.clusters().forEach(cluster -> cluster.steps().blame(cause.stepIds()));
    }
    List<Long> seeds = current.clusters().stream().map(SteppedCluster::seed).toList();
    smallest = Optional.of(new Failure(new ArrayList<>(parameters), signature, seeds, report));
    result.throwable().ifPresent(error -> reports.put(error, report));
    return result;
  }

  /** jqwik turns an exception into a result only outside its hooks. */
  private static TryExecutionResult execute(
      PropertyTry current, TryExecutor executor, List<Object> parameters) {
    try {
      TryExecutionResult result = executor.execute(parameters);
      if (result.isSatisfied()) {
        current.clusters().forEach(SteppedCluster::endTry);
      }
      return result;
    } catch (TestAbortedException discarded) {
      return TryExecutionResult.invalid(discarded);
    } catch (AssertionError | Exception failed) {
      return TryExecutionResult.falsified(failed);
    }
  }

  /** Returns the property's line in a stack trace, by which jqwik tells failures apart. */
  private Optional<StackTraceElement> line(Throwable error) {
    return Stream.of(error.getStackTrace())
        .filter(frame ->
            frame.getClassName().equals(method.getDeclaringClass().getName())
                && frame.getMethodName().equals(method.getName()))
        .findFirst();
  }

  /**
   * Reports on all tries, and returns the result with its scenario, or failed for what it lacks.
   */
  PropertyExecutionResult end(PropertyExecutionResult result) {
    ended = true;
    coverage.publish();
    if (!shrinking) {
      boolean passed = result.status() == PropertyExecutionResult.Status.SUCCESSFUL;
      return coverage.shortfall(passed).map(result::mapToFailed).orElse(result);
    }
    return result
        .throwable()
        .map(error -> result.mapTo(result.status(), reported(error)))
        .orElse(result);
  }

  private Throwable reported(Throwable error) {
    Optional<Failure> last = smallest;
    if (last.isEmpty()) {
      return error;
    }
    // At the time limit, jqwik's result may be older than the last failure.
    FailureReport report = reports.getOrDefault(error, last.get().report());
    if (error instanceof ClusterAssertionError own && !report.isOwn()) {
      return own.explainedBy(report.lines());
    }
    report.suppressIn(error);
    return error;
  }
}
