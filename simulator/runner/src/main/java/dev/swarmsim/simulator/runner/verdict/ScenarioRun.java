package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.ConditionSubjects;
import dev.swarmsim.simulator.run.evaluator.ConditionWatch;
import dev.swarmsim.simulator.run.steps.ExpectationWatch;
import dev.swarmsim.simulator.run.steps.HistoryWatch;
import dev.swarmsim.simulator.run.steps.StepVerdict;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.scenario.Criterion;
import dev.swarmsim.simulator.scenario.Goal;
import dev.swarmsim.simulator.scenario.LivenessPlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.read.WorkloadTypos;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One run of a scenario on its orchestrator, to its verdict. The same scenario, seed and version
 * always produce the same events, and so the same trace hash.
 */
public final class ScenarioRun {
  /** Describes {@link #drewTooLate}. */
  public static final String LATE_DRAWS =
      "every expectation was decided before the first random fault or command";

  private final ScenarioSpec scenario;
  private final WorldStage stage;
  private final RunLoop loop;
  private final ConditionSubjects subjects;
  private final Marks marks = new Marks();
  private final List<Condition> reached = new ArrayList<>();
  private final long lastExpectationNanos;
  private final boolean drawn;
  private ExpectationWatch expectations;
  private RunEnd end;
  private Optional<HistoryWatch> history = Optional.empty();
  private Optional<LivenessWatch> liveness = Optional.empty();
  private Optional<ExerciseVerdict> exercise = Optional.empty();
  private Runnable closeReplay = () -> {};
  private Optional<SeenWatch.Observed> observed = Optional.empty();

  private ScenarioRun(ScenarioSpec given, RunOptions options) {
    this.scenario = ScenarioGenerator.concrete(given, options.seed().orElse(given.seed()));
    this.stage = WorldStage.forRun(scenario, options);
    this.loop =
        new RunLoop(
            scenario,
            stage,
            Math.min(scenario.endsNanos(), options.untilNanos().orElse(Long.MAX_VALUE)));
    var conditions = new ArrayList<Condition>();
    scenario.expect().sometimes().forEach(goal -> goal.that().ifPresent(conditions::add));
    for (Goal goal : scenario.goals()) {
      if (goal instanceof Criterion criterion) {
        conditions.add(criterion.condition());
      }
    }
    this.subjects = ConditionSubjects.of(stage.cluster(), conditions);
    this.drawn = given.swarm().isPresent();
    this.lastExpectationNanos =
        Math.max(
            scenario.expect().lastNanos(),
            scenario.workload().stream().mapToLong(ClientsPlan::toNanos).max().orElse(0));
  }

  /** Opens a run that the caller advances with {@link #step}. */
  public static ScenarioRun open(ScenarioSpec scenario, RunOptions options) {
    var run = new ScenarioRun(scenario, options);
    run.begin(options);
    return run;
  }

  private void begin(RunOptions options) {
    stage.watchedBy(new EmptyDrains(stage.cluster()));
    loop.begin(marks::formed);
    scenario.liveness().ifPresent(this::watchLiveness);
    if (options.marks() || !scenario.expect().sometimes().isEmpty()) {
      stage.watchedBy(marks);
      stage.cluster().countMarks(marks::marked);
    }
    expectations = new ExpectationWatch(stage.cluster(), loop.ledger());
    end =
        new RunEnd(
            scenario, stage, loop, expectations, options.untilNanos().orElse(Long.MAX_VALUE));
    expectations.endWith(end::nanos);
    exercise = scenario.exercise().map(task -> new ExerciseVerdict(stage, task, loop.ledger()));
    scenario.expect().sometimes().forEach(goal -> goal.that().ifPresent(this::markWhenTrue));
    if (isReplay()
        || (scenario.cluster().imported().isPresent()
            && stage.cluster().setup().events().showsTables())) {
      watchReplay(options);
    }

    history = HistoryWatch.start(stage.cluster(), loop.ledger());
    Infrastructure infrastructure = stage.cluster().infrastructure();
    options
        .reroll()
        .ifPresent(other ->
            infrastructure
                .queue()
                .at(other.atNanos(), () -> infrastructure.streams().reroll(other.salt())));
  }

  /** Runs to the end. */
  public RunResult finish() {
    while (step()) {
      // Events schedule their successors.
    }
    return end();
  }

  private boolean isReplay() {
    return scenario.replay().isPresent() || !scenario.seen().isEmpty();
  }

  private void watchReplay(RunOptions options) {
    var watch = new SeenWatch(stage, loop::hasFormed);
    var verdict = new ReplayVerdict(scenario, stage, loop.ledger());
    closeReplay =
        () -> {
          observed = Optional.of(watch.close());
          verdict.close(observed.get(), options);
        };
  }

  /** Returns what a replay has shown; empty unless it has reached its end. */
  Optional<SeenWatch.Observed> observed() {
    return observed;
  }

  Optional<ExerciseVerdict> exercise() {
    return exercise;
  }

  private void markWhenTrue(Condition that) {
    stage
        .cluster()
        .infrastructure()
        .queue()
        .instants()
        .atEndOf(0, () -> ConditionWatch.once(stage.cluster(), that, () -> reached.add(that)));
  }

  private void watchLiveness(LivenessPlan plan) {
    var core = new LivenessCore(scenario.settings().raft().quorumRule());
    stage.watchedBy(core);
    liveness =
        Optional.of(
            new LivenessWatch(
                stage.view().faults(),
                stage.cluster().livenessGoal(),
                loop.ledger(),
                loop.steps(),
                plan,
                core,
                plan.mayBeUntested()));
    liveness.get().schedule();
  }

  /**
   * Schedules a further step.
   *
   * @param step a step with an id and a time in the future
   * @param client runs its command
   */
  public void add(Step step, CommandClient client) {
    loop.add(step, client);
  }

  /** Returns the stage that it drives. Advance it only with {@link #step}. */
  public WorldStage stage() {
    return stage;
  }

  /** Returns the time of the next event, in virtual nanoseconds; empty if the run is over. */
  public OptionalLong nextNanos() {
    return over() ? OptionalLong.empty() : OptionalLong.of(stage.nextNanos());
  }

  private boolean over() {
    return loop.broken()
        || stage.cluster().infrastructure().queue().nextNanos() > end.nanos()
        || settled()
        || (exercise.isPresent() && exercise.get().isDecided());
  }

  /**
   * Returns whether the run can end early: liveness is decided and no expectation or workload
   * remains.
   */
  private boolean settled() {
    return liveness.isPresent()
        && !isReplay()
        && liveness.get().decided()
        && expectations.isDone()
        && stage.nowNanos() >= lastExpectationNanos;
  }

  /**
   * Executes the next event.
   *
   * @return false if the run is over
   */
  public boolean step() {
    if (over()) {
      return false;
    }
    loop.step();
    return true;
  }

  /** Ends the run at the current time and returns its result. Later checks get no verdict. */
  public RunResult end() {
    loop.close(complete -> {
      expectations.close(loop.steps(), end.shortfall());
      if (complete) {
        exercise.ifPresent(goals -> goals.close(scenario, subjects));
        warnOfUnusedBehaviours();
        if (drewTooLate()) {
          loop.ledger().warn("random", LATE_DRAWS);
        }
        closeReplay.run();
      }
    });
    history.ifPresent(watch -> watch.check(!loop.broken()));
    reached.stream()
        .filter(that -> subjects.missingIn(that).isEmpty())
        .forEach(that -> marks.marked(that.text()));
    return loop.result(marks);
  }

  /** Returns why the step with an id has not succeeded so far; empty if it has. */
  public Optional<String> whyNotSucceeded(String id) {
    return loop.steps().whyNotSucceeded(id);
  }

  /**
   * Returns whether the run has expectations, and all were decided before its first random step.
   * They have been tested, but say nothing about that step.
   */
  public boolean drewTooLate() {
    if (!drawn || liveness.isPresent() || history.isPresent()) {
      return false;
    }
    LongStream.Builder ends = LongStream.builder();
    expectations.results().forEach(check -> ends.add(check.timeNanos().orElse(Long.MAX_VALUE)));
    LongStream.Builder draws = LongStream.builder();
    for (Step step : scenario.steps()) {
      if (step.line() == 0) {
        draws.add(step.atNanos());
      } else if (StepVerdict.expectsOutput(step)) {
        ends.add(step.when().isPresent() ? Long.MAX_VALUE : step.atNanos());
      }
    }
    return ends.build().max().orElse(Long.MAX_VALUE) < draws.build().min().orElse(0);
  }

  /** A mistyped name never gets its behaviour, so a bad release would pass as a good one. */
  private void warnOfUnusedBehaviours() {
    if (drawn || scenario.expect().claims().isEmpty()) {
      return;
    }
    for (String image : scenario.containers().images().keySet()) {
      String[] nameAndTag = image.substring(image.lastIndexOf('/') + 1).split("[:@]", -1);
      if (!Stream.of(nameAndTag)
          .allMatch(word -> word.equals("latest") || WorkloadTypos.occursIn(scenario, word))) {
        loop.ledger().warn("images", "no command or file names " + image);
      }
    }
    for (String name : scenario.containers().services().keySet()) {
      // A stack puts its own name before that of a service.
      if (!Stream.of(name.split("[_/]", -1))
              .allMatch(word -> WorkloadTypos.occursIn(scenario, word))
          && !WorkloadTypos.occursIn(scenario, name)) {
        loop.ledger().warn("services", "no command or file names " + name);
      }
    }
  }
}
