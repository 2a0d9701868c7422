package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs shrink candidates concurrently, caches their results, and keeps the best so far.
 *
 * <p>Each candidate is written and parsed again before it runs, so the resulting file is exactly
 * what was tested. A candidate that does not parse is discarded. Its steps keep their lines, which
 * identify them.
 */
final class CandidateTester {
  /** A scenario that reproduces the symptom, and its result. */
  record Reproduction(ScenarioSpec scenario, Trial.Result ran) {
    ScenarioSize size() {
      return ScenarioSize.of(scenario, ran.endNanos());
    }
  }

  /** Callback for each improvement. */
  interface Listener {
    void improved(Reproduction before, Reproduction after);
  }

  private static final Trial.Result NOTHING = new Trial.Result(Optional.empty(), true, "", 0);

  private final Trial trial;
  private final ScenarioReader reader;
  private final Symptom symptom;
  private final OrderedExecutor workers;
  private final Listener listener;
  private final Map<String, Trial.Result> known = new ConcurrentHashMap<>();
  private final AtomicInteger runs = new AtomicInteger();
  private final AtomicInteger repeats = new AtomicInteger();
  private volatile Reproduction best;

  private volatile KeptSteps kept = KeptSteps.NONE;

  CandidateTester(
      Trial trial,
      ScenarioReader reader,
      OrderedExecutor workers,
      Reproduction first,
      Symptom symptom,
      Listener listener) {
    this.trial = trial;
    this.reader = reader;
    this.workers = workers;
    this.best = first;
    this.symptom = symptom;
    this.listener = listener;
  }

  /** Returns the smallest scenario so far that reproduces the symptom. */
  ScenarioSpec best() {
    return best.scenario();
  }

  /** Returns the best scenario with its result. */
  Reproduction reproduction() {
    return best;
  }

  /**
   * Finds the steps that the best scenario needs to fail. From now on a candidate is a pair: it
   * must fail, and pass without those steps.
   */
  void keepCause(KeptSteps.Search search) {
    KeptSteps found = search.in(best(), workers);
    kept = keepsCause(best, found) ? found : KeptSteps.NONE;
  }

  private boolean keepsCause(Reproduction shown, KeptSteps steps) {
    // A step that fails only in the smaller scenario, such as an unfinished one, changes its story.
    if (!steps.groups().isEmpty() && best.ran().alone() && !shown.ran().alone()) {
      return false;
    }
    // The run without the steps lasts at least as long as the one that has failed.
    long endNanos = Math.max(shown.scenario().endsNanos(), shown.ran().endNanos());
    ScenarioSpec scenario = shown.scenario().but().endsNanos(endNanos).build();
    for (Set<Integer> lines : steps.groups()) {
      ScenarioSpec control =
          ScenarioEdits.withSteps(
              scenario,
              scenario.steps().stream().filter(step -> !lines.contains(step.line())).toList());
      Trial.Result ran = run(ScenarioWriter.write(control), control);
      if (steps.nothingElseFails() ? ran.failure().isPresent() : symptom.isCheckFailedBy(ran)) {
        return false;
      }
    }
    return true;
  }

  boolean timedOut() {
    return workers.timedOut();
  }

  /** Returns the number of scenarios run. */
  int runs() {
    return runs.get();
  }

  /** Returns the number of cache hits. */
  int repeats() {
    return repeats.get();
  }

  /**
   * Tries candidates in order and keeps the first that reproduces the symptom.
   *
   * @return its index
   */
  OptionalInt improve(List<ScenarioSpec> candidates) {
    List<Optional<Reproduction>> tried =
        tried(
            candidates,
            candidate -> tried(candidate).filter(shown -> keepsCause(shown, kept)),
            Optional::isPresent);
    int last = tried.size() - 1;
    if (last < 0 || tried.get(last).isEmpty()) {
      return OptionalInt.empty();
    }
    keep(tried.get(last).get());
    return OptionalInt.of(last);
  }

  /** Minimizes a list while the scenario built from it still reproduces the symptom. */
  <T> void minimize(List<T> items, Function<List<T>, ScenarioSpec> maker) {
    var _ =
        DeltaDebugging.minimal(
            items, candidates -> improve(candidates.stream().map(maker).toList()));
  }

  /** Tries all candidates for the symptom until the time limit, and keeps none. */
  List<Optional<Reproduction>> all(List<ScenarioSpec> candidates) {
    return tried(candidates, this::tried, _ -> false);
  }

  /** Makes a tested scenario the best. */
  void keep(Reproduction better) {
    Reproduction before = best;
    best = better;
    if (!ScenarioWriter.write(before.scenario()).equals(ScenarioWriter.write(best.scenario()))) {
      listener.improved(before, best);
    }
  }

  private List<Optional<Reproduction>> tried(
      List<ScenarioSpec> candidates,
      Function<ScenarioSpec, Optional<Reproduction>> test,
      Predicate<Optional<Reproduction>> matches) {
    var tasks = new ArrayList<Callable<Optional<Reproduction>>>();
    candidates.forEach(candidate -> tasks.add(() -> test.apply(candidate)));
    return workers.until(tasks, matches);
  }

  /** Returns the reparsed candidate if it reproduces the symptom. */
  private Optional<Reproduction> tried(ScenarioSpec candidate) {
    String text = ScenarioWriter.write(candidate);
    Optional<ScenarioSpec> read =
        read(text).map(parsed -> ScenarioEdits.withLinesOf(candidate, parsed));
    if (read.isEmpty()) {
      return Optional.empty();
    }
    Trial.Result ran = run(text, read.get());
    return symptom.shownBy(ran) ? Optional.of(new Reproduction(read.get(), ran)) : Optional.empty();
  }

  private Trial.Result run(String text, ScenarioSpec scenario) {
    Trial.Result ran = known.get(text);
    if (ran == null) {
      ran = trial.run(scenario);
      runs.incrementAndGet();
      // Most runs do not fail; they share one result to save memory.
      known.put(text, ran.failure().isPresent() ? ran : NOTHING);
    } else {
      repeats.incrementAndGet();
    }
    return ran;
  }

  private Optional<ScenarioSpec> read(String text) {
    try {
      return Optional.of(reader.read("candidate", text));
    } catch (ScenarioException notOne) {
      return Optional.empty();
    }
  }
}
