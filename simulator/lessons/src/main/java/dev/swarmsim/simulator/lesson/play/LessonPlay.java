package dev.swarmsim.simulator.lesson.play;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.lesson.Lesson;
import dev.swarmsim.simulator.lesson.LessonAction;
import dev.swarmsim.simulator.lesson.LessonStep;
import dev.swarmsim.simulator.lesson.experiment.ExperimentCache;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One learner's progress through a lesson on a stage. The moves never advance time: the caller
 * does, or calls {@link #settle}. A move that does not fit the current {@link Phase} throws {@link
 * IllegalStateException}. Single-threaded, like the stage.
 */
public final class LessonPlay {
  /** What the lesson is waiting for. */
  public enum Phase {
    /** For {@link #choose}. */
    CHOOSE,
    /** For {@link #guess}. */
    GUESS,
    /** For the swarm to reach the goal, or for {@link #solve}. */
    TASK,
    /** For its own actions, which take virtual time. */
    RUNNING,
    /** For {@link #next}. */
    RESULT,
    /** For nothing: all steps are done. */
    END
  }

  /** The texts of a step, filled in when it began. */
  public record Texts(String say, String ask, String task) {}

  /**
   * The result of a step.
   *
   * @param right the index of the option that came true, if exactly one did
   * @param problems how the swarm differed from what the explanation assumes
   */
  public record Result(OptionalInt right, String why, List<LessonProblem> problems) {
    public Result {
      problems = List.copyOf(problems);
    }
  }

  private final Lesson lesson;
  private final WorldStage stage;
  private final LessonActionRunner actions;
  private final List<LessonProblem> problems = new ArrayList<>();
  private Phase phase = Phase.RUNNING;
  private int stepNumber;
  private Texts texts = new Texts("", "", "");
  private OptionalInt chosen = OptionalInt.empty();
  private OptionalInt guessed = OptionalInt.empty();
  private Optional<Result> result = Optional.empty();
  private int guesses;
  private int rightGuesses;

  /**
   * Starts the lesson's setup.
   *
   * @param stage a swarm made from the lesson's scenario
   * @param seed the first seed of experiments
   */
  public LessonPlay(Lesson lesson, WorldStage stage, long seed, ExperimentCache cache) {
    this.lesson = lesson;
    this.stage = stage;
    this.actions =
        new LessonActionRunner(
            stage,
            lesson.scenario().files(),
            experiment -> cache.result(experiment, lesson.scenario(), seed),
            problems::add);
    actions.run(lesson.setup(), this::enterNextStep);
  }

  /**
   * Plays a lesson up to its first step on a stage that nothing else drives. Broken checks become
   * problems of their step, unless the lesson has chosen an unsafe quorum rule to show them.
   */
  public static LessonPlay alone(
      Lesson lesson, WorldStage stage, long seed, ExperimentCache cache) {
    var play = new LessonPlay(lesson, stage, seed, cache);
    boolean safe = lesson.scenario().settings().raft().quorumRule().equals(QuorumRule.MAJORITY);
    var broken = new TreeSet<String>();
    stage
        .breaches()
        .listen(
            violation -> {
              if (safe && broken.add(violation.check())) {
                play.problems.add(
                    new LessonProblem(
                        play.step().line(),
                        "the check " + violation.check() + " failed: " + violation.text()));
              }
            });
    while (play.stepNumber == 0) {
      stage.runTo(stage.nextNanos());
    }
    return play;
  }

  /** Advances time until the lesson waits for the learner. */
  public void settle() {
    while (phase == Phase.RUNNING) {
      stage.runTo(stage.nextNanos());
    }
  }

  /** Picks one of the step's choices by its index. */
  public void choose(int index) {
    require(Phase.CHOOSE);
    chosen = OptionalInt.of(Objects.checkIndex(index, step().choices().size()));
    ask();
  }

  /** Guesses one of the step's options by its index; empty to continue without a guess. */
  public void guess(OptionalInt index) {
    require(Phase.GUESS);
    index.ifPresent(option -> Objects.checkIndex(option, step().options().size()));
    guessed = index;
    runChoice();
  }

  /** Does the step's task for the learner. */
  public void solve() {
    require(Phase.TASK);
    phase = Phase.RUNNING;
    LessonStep.Task task = step().task().orElseThrow();
    var solution = new ArrayList<>(task.solution());
    task.goal().ifPresent(goal -> solution.add(new LessonAction.Until(step().line(), goal)));
    actions.run(solution, this::showConsequences);
  }

  /** Runs a command or fault that the learner typed for the task. Its failure is only evidence. */
  public void attempt(Step typed) {
    require(Phase.TASK);
    phase = Phase.RUNNING;
    int known = problems.size();
    actions.run(
        List.of(new LessonAction.Run(typed)),
        () -> {
          problems.subList(known, problems.size()).clear();
          awaitGoal();
        });
  }

  /** Continues with the next step, or ends the lesson. */
  public void next() {
    require(Phase.RESULT);
    problems.clear();
    enterNextStep();
  }

  private void enterNextStep() {
    if (stepNumber == lesson.steps().size()) {
      phase = Phase.END;
      return;
    }
    stepNumber++;
    actions.clear();
    chosen = OptionalInt.empty();
    guessed = OptionalInt.empty();
    result = Optional.empty();
    texts =
        new Texts(
            actions.fill(step().say()),
            actions.fill(step().ask()),
            step().task().map(task -> actions.fill(task.text())).orElse(""));
    if (step().choices().isEmpty()) {
      ask();
    } else {
      phase = Phase.CHOOSE;
    }
  }

  private void ask() {
    if (step().options().isEmpty()) {
      runChoice();
    } else {
      phase = Phase.GUESS;
    }
  }

  private void runChoice() {
    phase = Phase.RUNNING;
    actions.run(
        chosen.isPresent() ? step().choices().get(chosen.getAsInt()).actions() : List.of(),
        step().task().isPresent() ? this::awaitGoal : this::showConsequences);
  }

  private void awaitGoal() {
    phase = Phase.TASK;
    int awaited = stepNumber;
    BooleanSupplier open = () -> phase == Phase.TASK && stepNumber == awaited;
    goal()
        .ifPresent(
            goal ->
                actions.when(
                    () -> !open.getAsBoolean() || goal.holds(stage.facts()),
                    () -> {
                      if (open.getAsBoolean()) {
                        showConsequences();
                      }
                    }));
  }

  private Optional<Condition> goal() {
    return step().task().flatMap(LessonStep.Task::goal);
  }

  private void showConsequences() {
    phase = Phase.RUNNING;
    // A learner can reach a goal without the solution's commands, so their output decides nothing.
    int ignored = goal().isPresent() ? evidence().size() : 0;
    actions.run(
        step().then(),
        () ->
            decide(
                evidence().stream()
                    .skip(ignored)
                    .flatMap(shown -> shown.lines().stream())
                    .collect(Collectors.joining("\n"))));
  }

  private void decide(String output) {
    List<LessonStep.Option> options = step().options();
    List<LessonStep.Option> right =
        options.stream().filter(option -> option.isRight(stage.facts(), output)).toList();
    String why = actions.fill(step().why());
    OptionalInt index = OptionalInt.empty();
    if (right.size() == 1) {
      index = OptionalInt.of(options.indexOf(right.getFirst()));
      why = (actions.fill(right.getFirst().why()) + " " + why).strip();
      guesses += guessed.isPresent() ? 1 : 0;
      rightGuesses += guessed.equals(index) ? 1 : 0;
    } else if (!options.isEmpty()) {
      problems.add(
          new LessonProblem(
              step().line(),
              (right.isEmpty() ? "no option came true: " : "several options came true: ")
                  + (right.isEmpty() ? options : right)
                      .stream()
                          .filter(LessonStep.Option::hasTest)
                          .map(this::describeTest)
                          .collect(Collectors.joining("; "))));
    }
    result = Optional.of(new Result(index, why, problems));
    phase = Phase.RESULT;
  }

  private String describeTest(LessonStep.Option option) {
    return Stream.concat(
            option.condition().map(test -> test.explain(stage.facts())).stream(),
            option.shows().stream().map(text -> "\"" + text + "\" in the output"))
        .collect(Collectors.joining(" and ", "\"" + option.text() + "\" needs ", ""));
  }

  private void require(Phase expected) {
    if (phase != expected) {
      throw new IllegalStateException(
          "the lesson is in phase %s, not %s".formatted(phase, expected).toLowerCase(Locale.ROOT));
    }
  }

  /** Returns the lesson that is played. */
  public Lesson lesson() {
    return lesson;
  }

  /** Returns the swarm that it is played on. */
  public WorldStage stage() {
    return stage;
  }

  /** Returns what the lesson is waiting for. */
  public Phase phase() {
    return phase;
  }

  /** Returns the number of the current step, from 1; 0 during the setup. */
  public int stepNumber() {
    return stepNumber;
  }

  /** Returns the current step; during the setup, the first. */
  public LessonStep step() {
    return lesson.steps().get(Math.max(0, stepNumber - 1));
  }

  /** Returns the texts of the current step. */
  public Texts texts() {
    return texts;
  }

  /** Returns the index of this step's choice, once it is made. */
  public OptionalInt chosen() {
    return chosen;
  }

  /** Returns the index of this step's guess, once it is made. */
  public OptionalInt guessed() {
    return guessed;
  }

  /** Describes the action that is running; empty if there is none. */
  public String activity() {
    return actions.activity();
  }

  /** Returns what this step has shown so far. */
  public List<Evidence> evidence() {
    return actions.evidence();
  }

  /** Returns this step's result, once its actions have ended. */
  public Optional<Result> result() {
    return result;
  }

  /** Returns the checks that broke after this step's result, while the learner was reading. */
  List<LessonProblem> problemsSinceResult() {
    return List.copyOf(problems.subList(result.orElseThrow().problems().size(), problems.size()));
  }

  /** Returns how many guesses have been decided. */
  public int guesses() {
    return guesses;
  }

  /** Returns how many guesses were right. */
  public int rightGuesses() {
    return rightGuesses;
  }
}
