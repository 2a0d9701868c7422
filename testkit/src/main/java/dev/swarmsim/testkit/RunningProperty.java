package dev.swarmsim.testkit;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * Collects the warnings and failures of all tries of a property. Thread-safe, because jqwik shrinks
 * on another thread. It uses no class of jqwik, which is an optional dependency.
 */
final class RunningProperty {
  private static final ThreadLocal<RunningProperty> CURRENT = new ThreadLocal<>();

  private final String name;
  private final Runnable discard;
  private final Map<String, Integer> triesByWarning = new ConcurrentSkipListMap<>();
  private volatile boolean discarded;

  /** Weak, because shrinking drops most failures. */
  private final Map<Throwable, FailureReport> reports =
      Collections.synchronizedMap(new WeakHashMap<>());

  /**
   * @param discard throws the exception that discards a try
   */
  RunningProperty(String name, Runnable discard) {
    this.name = name;
    this.discard = discard;
  }

  /** Runs a try, during which this is the current property of its thread. */
  <T> T during(Supplier<T> oneTry) {
    CURRENT.set(this);
    try {
      return oneTry.get();
    } finally {
      CURRENT.remove();
    }
  }

  static Optional<RunningProperty> current() {
    return Optional.ofNullable(CURRENT.get());
  }

  /** Keeps a report for {@link #reported}; returns false outside a property. */
  static boolean defer(Throwable error, FailureReport report) {
    current().ifPresent(property -> property.reports.put(error, report));
    return current().isPresent();
  }

  void warn(String text) {
    triesByWarning.merge(text, 1, Integer::sum);
  }

  /** Ends this try as neither passed nor failed. */
  void discardTry(String reason) {
    warn("discarded, because " + reason);
    discarded = true;
    discard.run();
  }

  boolean hasDiscarded() {
    return discarded;
  }

  /** Returns the property's final error with its report. */
  Throwable reported(Throwable error) {
    if (error instanceof AssertionError own && reports.containsKey(own)) {
      return reports.get(own).appendTo(own);
    }
    FailureReport report = reports.getOrDefault(error, reports.get(error.getCause()));
    if (report != null) {
      report.suppressIn(error);
    }
    return error;
  }

  /** Prints each warning once. */
  void printWarnings() {
    triesByWarning.forEach(
        (text, tries) ->
            System.err.printf(
                "warning: %s, %s %s: %s%n", name, tries, tries == 1 ? "try" : "tries", text));
  }
}
