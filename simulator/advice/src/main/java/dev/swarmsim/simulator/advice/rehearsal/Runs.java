package dev.swarmsim.simulator.advice.rehearsal;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The results of one question in several runs, or in those of them that ended alike. All runs start
 * from the same cluster. They differ in their random timings, and in the order of whatever the
 * orchestrator does in random order.
 *
 * @param results at least one
 * @param total the number of all runs
 */
public record Runs<T>(List<T> results, int total) {
  private static final int USUAL_COUNT = 10;

  /** The nodes and tasks that all runs together simulate, unless that leaves fewer than two. */
  private static final int BUDGET = 5_000;

  public Runs {
    results = List.copyOf(results);
  }

  /** Returns results that are all the runs. */
  public static <T> Runs<T> of(List<T> results) {
    return new Runs<>(results, results.size());
  }

  /**
   * Asks a question of a rehearsal, and then of shuffled copies of it as it was opened. Those may
   * run concurrently; the results keep their order.
   *
   * @param count the number of runs
   */
  public static <R extends SteppedRun<R>, T> Runs<T> of(
      R first, int count, Function<R, T> question) {
    return after(question.apply(first), first, count, question);
  }

  /**
   * Like {@link #of(SteppedRun, int, Function)}, for runs that depend on the first one's result.
   */
  public static <R extends SteppedRun<R>, T> Runs<T> after(
      T first, R opened, int count, Function<R, T> question) {
    var started = new ArrayList<>(List.of(CompletableFuture.completedFuture(first)));
    for (int run = 1; run < count; run++) {
      int number = run;
      started.add(opened.beside(() -> question.apply(opened.fresh().shuffle(number))));
    }
    return of(join(started));
  }

  /** Waits for runs on other threads. If one fails, it cancels those that have not begun. */
  public static <T> List<T> join(List<CompletableFuture<T>> started) {
    try {
      return started.stream().map(CompletableFuture::join).toList();
    } catch (CompletionException failed) {
      started.forEach(run -> run.cancel(false));
      if (failed.getCause() instanceof Error fatal) {
        throw fatal;
      }
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }

  /**
   * Returns the default number of runs: 10, and fewer for a large cluster. It is even, because
   * every second run reverses the orders of the one before.
   *
   * @param operations how many operations one run waits for
   */
  public static int usualCount(NodeInventory<?> cluster, int operations) {
    return Math.clamp(BUDGET / Math.max(1, cluster.size() * operations), 2, USUAL_COUNT) & ~1;
  }

  /** Returns the runs that have a part, as that part. */
  public <R> Optional<Runs<R>> having(Function<T, Optional<R>> part) {
    List<R> parts = results.stream().flatMap(result -> part.apply(result).stream()).toList();
    return parts.isEmpty() ? Optional.empty() : Optional.of(new Runs<>(parts, total));
  }

  /** Returns a part that every run has. */
  public <R> Runs<R> map(Function<T, R> part) {
    return new Runs<>(results.stream().map(part).toList(), total);
  }

  /**
   * Groups the parts of all runs by a key, in the order in which the keys first occur. Of a run's
   * parts with one key, the first counts.
   */
  public <R> List<Runs<R>> grouped(Function<T, List<R>> parts, Function<R, ?> key) {
    var groups = new LinkedHashMap<Object, List<R>>();
    for (T result : results) {
      var seen = new HashSet<Object>();
      for (R part : parts.apply(result)) {
        if (seen.add(key.apply(part))) {
          groups.computeIfAbsent(key.apply(part), _ -> new ArrayList<>()).add(part);
        }
      }
    }
    return groups.values().stream().map(group -> new Runs<>(group, total)).toList();
  }

  /** Returns each finding once, in its worst form and with the share of the runs that had it. */
  public List<Block.Paragraph> findings(Function<T, List<Finding>> ofRun) {
    return grouped(ofRun, Finding::key).stream()
        .map(same -> {
          Finding worst =
              same.worst(Comparator.comparing(Finding::tone).thenComparingLong(Finding::weight));
          boolean varies = same.results.stream().anyMatch(one -> !one.text().equals(worst.text()));
          return new Block.Paragraph(
              worst.tone(),
              varies
                  ? (same.isAll() ? "" : same.share() + ", ") + "at worst: " + worst.text()
                  : same.qualify(worst.text()));
        })
        .toList();
  }

  /** Returns the greatest result; of equal ones the first. */
  public T worst(Comparator<? super T> severity) {
    return Collections.max(results, severity);
  }

  /** Returns whether these are all the runs. */
  public boolean isAll() {
    return results.size() == total;
  }

  /** Returns a text such as "in 1 of 10 runs". */
  public String share() {
    return "in " + results.size() + " of " + total + (total == 1 ? " run" : " runs");
  }

  /** Puts the share before a statement that does not hold for all runs. */
  public String qualify(String statement) {
    return isAll() ? statement : share() + ": " + statement;
  }

  /** Returns the paragraph that says how many runs the advice rests on. */
  public Block.Paragraph basis() {
    return new Block.Paragraph(
        Tone.PLAIN,
        total == 1
            ? "From one run; another order or timing may end differently."
            : "From "
                + total
                + " runs with different orders and timings; what is rarer can be missed.");
  }

  /** Returns the lowest and the highest value of a measure. */
  public List<Long> range(ToLongFunction<T> measure) {
    LongSummaryStatistics values = results.stream().mapToLong(measure).summaryStatistics();
    return List.of(values.getMin(), values.getMax());
  }

  /** Describes the range of a duration in nanoseconds, such as "about 12s to 15s". */
  public String duration(ToLongFunction<T> nanos) {
    return range(nanos).stream()
        .map(Prose::duration)
        .distinct()
        .collect(Collectors.joining(" to ", "about ", ""));
  }
}
