package dev.swarmsim.testkit;

import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.ConditionWatch;
import dev.swarmsim.simulator.runner.verdict.Marks;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reports the situations that a test's cluster reaches, to trigger the faults that wait for a
 * moment and to count the coverage of properties. A situation is a mark of campaigns such as {@code
 * node-down}, one of the marks below, or a condition.
 */
final class Situations {
  static final String CANDIDATE = "candidate";
  static final String QUORUM_LOST = "quorum-lost";
  static final String ACKNOWLEDGED = CommandResult.Outcome.ACKNOWLEDGED.mark();

  private static final List<String> MARKS =
      Stream.of(
              ScenarioCatalogue.marks().stream().map(ScenarioCatalogue.Entry::name),
              Stream.of(QUORUM_LOST),
              Stream.of(CommandResult.Outcome.values()).map(CommandResult.Outcome::mark))
          .flatMap(Function.identity())
          .toList();

  private final WorldStage stage;
  private final Marks marks;
  private final Set<String> reached = new HashSet<>();
  private final Map<String, Condition> watched = new TreeMap<>();
  private final List<Predicate<String>> listeners = new ArrayList<>();

  private Situations(WorldStage stage, Marks marks) {
    this.stage = stage;
    this.marks = marks;
  }

  /** Starts to report, with marks that have observed the stage from its start. */
  static Situations of(WorldStage stage, Marks marks) {
    var situations = new Situations(stage, marks);
    marks.reportTo(stage.cluster(), situations::report);
    return situations;
  }

  Target latestCandidate() {
    return new Target.Node(marks.latestCandidate().orElseThrow());
  }

  /**
   * Returns the condition that defines a situation; empty for an event.
   *
   * @throws IllegalArgumentException if it is neither a mark nor a condition
   */
  static Optional<Condition> condition(String situation, ClusterLayout cluster) {
    if (situation.equals(QUORUM_LOST)) {
      return Optional.of(StageDriver.read("reachable(managers) < quorum(managers)", cluster));
    } else if (MARKS.contains(situation)) {
      return Optional.empty();
    }
    try {
      return Optional.of(StageDriver.read(situation, cluster));
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException(
          invalid.getMessage() + "\nNor is it one of the marks " + String.join(", ", MARKS),
          invalid);
    }
  }

  /** Starts to report a condition each time that it becomes true. Events are always reported. */
  void watch(String situation) {
    Optional<Condition> that = condition(situation, stage.scenario().cluster());
    if (that.isPresent() && watched.putIfAbsent(situation, that.get()) == null) {
      var held = new AtomicBoolean(that.get().holds(stage.facts()));
      ConditionWatch.start(
          stage.cluster(),
          that.get(),
          sample -> {
            if (!held.getAndSet(sample.is(true)) && sample.is(true)) {
              report(situation);
            }
            return true;
          });
    }
  }

  /** Runs an action once, when a moment comes. */
  void await(TimelineEntry.Moment moment, Runnable action) {
    var left = new AtomicInteger(moment.nth());
    listeners.add(situation -> {
      boolean due = situation.equals(moment.situation()) && left.decrementAndGet() == 0;
      if (due) {
        action.run();
      }
      return due;
    });
    watch(moment.situation());
  }

  void report(String situation) {
    reached.add(situation);
    listeners.removeIf(listener -> listener.test(situation));
  }

  Set<String> reached() {
    return reached;
  }

  Collection<Condition> conditions() {
    return watched.values();
  }
}
