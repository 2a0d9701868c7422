package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonAction;
import dev.swarmsim.simulator.lessons.LessonStep;
import dev.swarmsim.simulator.lessons.LessonText;
import dev.swarmsim.simulator.lessons.Pointer;
import dev.swarmsim.simulator.lessons.Stop;
import dev.swarmsim.simulator.lessons.experiment.ExperimentCache;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.ClaimWatch;
import dev.swarmsim.simulator.scenario.Action;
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
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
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
  public record Texts(List<LessonRemark> say, String ask, String task) {
    public Texts {
      say = List.copyOf(say);
    }
  }

  private final Lesson lesson;
  private final WorldStage stage;
  private final LessonStages stages;
  private final LessonActionRunner actions;
  private final Narrator narrator;
  private final StopFinder stops;
  private final StepGrader grader;
  private final LearnerInput learner;
  private final List<LessonProblem> problems = new ArrayList<>();
  private List<Evidence> files = List.of();
  private Optional<Stop> missedStop = Optional.empty();
  private long actedNanos;
  private Phase phase = Phase.RUNNING;
  private int stepNumber;
  private Texts texts = new Texts(List.of(), "", "");
  private OptionalInt chosen = OptionalInt.empty();
  private OptionalInt guessed = OptionalInt.empty();
  private Optional<StepResult> result = Optional.empty();

  /**
   * Starts the lesson's setup.
   *
   * @param stage a cluster made from the lesson's scenario
   * @param seed the first seed of experiments
   */
  public LessonPlay(Lesson lesson, WorldStage stage, long seed, ExperimentCache cache) {
    this(lesson, stage, seed, cache, () -> 0);
  }

  /**
   * Starts the setup of a lesson in which the learner can go back.
   *
   * @param inputs counts the moves and actions that have entered the world, with the current one
   */
  public LessonPlay(
      Lesson lesson, WorldStage stage, long seed, ExperimentCache cache, LongSupplier inputs) {
    this.lesson = lesson;
    this.stage = stage;
    this.stages = new LessonStages(lesson, stage, seed);
    this.actions =
        new LessonActionRunner(
            stages,
            lesson.scenario().files(),
            experiment -> cache.result(experiment, lesson.scenario(), seed),
            problems::add);
    this.narrator = new Narrator(stages, actions::waitedNanos, problems::add);
    this.stops = new StopFinder(stages, narrator);
    this.grader = new StepGrader(stage, stages, narrator, problems);
    stage.watchedBy(stops);
    this.learner = new LearnerInput(stage, inputs);
    stage.afterEachEvent(stops::check);

    actions.run(lesson.setup(), this::enterNextStep);
  }

  /**
   * Plays a lesson up to its first step on a stage that nothing else drives. Broken checks become
   * problems of their step, unless the lesson has chosen an unsafe quorum rule to show them.
   */
  public static LessonPlay alone(
      Lesson lesson, WorldStage stage, long seed, ExperimentCache cache) {
    return new LessonPlay(lesson, stage, seed, cache).runSetupAlone();
  }

  /** Does what {@link #alone} does, for a play that has just been created. Returns this play. */
  public LessonPlay runSetupAlone() {
    boolean safe = lesson.scenario().settings().raft().quorumRule().equals(QuorumRule.MAJORITY);
    var broken = new TreeSet<String>();
    Consumer<CheckFailure> listener =
        violation -> {
          if (safe && broken.add(violation.check())) {
            problems.add(
                new LessonProblem(
                    step().line(),
                    "the check " + violation.check() + " failed: " + violation.text()));
          }
        };
    stage.violations().listen(listener);
    stages.swarm().ifPresent(swarm -> swarm.violations().listen(listener));
    while (stepNumber == 0) {
      stage.runTo(stage.nextNanos());
    }
    return this;
  }

  /** Makes the play bring a drawing up to date whenever it says something about the swarm. */
  public void drawnBy(DiagramRecorder recorder) {
    narrator.redrawWith(recorder::poll);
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
    actedNanos = stage.nowNanos();
    learner.taskEnded(false);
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
    IntConsumer exited = learner.attempted(typed.action());
    actions.run(
        List.of(new LessonAction.Run(typed)),
        () -> {
          boolean failed = problems.size() > known;
          problems.subList(known, problems.size()).clear();
          exited.accept(failed ? 1 : 0);
          awaitGoal();
        });
  }

  /**
   * Runs a command before the guess, on a stage that nothing else drives. Its output decides no
   * option.
   *
   * @return what it printed; empty, and it is not run, unless it is a command that only reads
   */
  public List<Evidence> look(Step typed) {
    require(Phase.GUESS);
    if (!(typed.action() instanceof Action.Command command)
        || command.isShell()
        || DockerWords.of(command.toString()).changes()) {
      return List.of();
    }
    int known = problems.size();
    List<Evidence> shown = actions.runAside(typed);
    problems.subList(known, problems.size()).clear();
    return shown;
  }

  /** Judges a step that the learner has just applied to the stage. */
  public void noticeStep() {
    if (phase != Phase.END) {
      noteTimeOfAction();
      learner.applied(phase == Phase.TASK);
    }
  }

  /**
   * Judges a command that the learner starts on the stage now.
   *
   * @return receives its exit code
   */
  public IntConsumer noticeCommand(String line) {
    int during = stepNumber;
    BooleanSupplier open = () -> phase == Phase.TASK && stepNumber == during;
    noteTimeOfAction();
    return phase == Phase.END ? _ -> {} : learner.typed(line, open);
  }

  private void noteTimeOfAction() {
    if (phase == Phase.TASK) {
      actedNanos = stage.nowNanos();
    }
  }

  /** Returns the point that a move back leads to; empty if there is none. */
  public Optional<Rewind> rewind(Rewind.To to) {
    return learner.rewind(to, phase == Phase.END);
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
    learner.stepBegan(step());
    files = step().files().stream().flatMap(file -> actions.read(file).stream()).toList();
    stops.watch(List.of());
    narrator.begin(step());
    texts =
        new Texts(
            narrator.say(step().say()),
            fill(step().ask()),
            step().task().map(task -> fill(task.text())).orElse(""));
    if (step().choices().isEmpty()) {
      ask();
    } else {
      phase = Phase.CHOOSE;
    }
  }

  private String fill(LessonText text) {
    return narrator.say(step().line(), text, Optional.empty(), false);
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
    actedNanos = stage.nowNanos();
    Optional<LessonStep.Choice> choice =
        chosen.stream().mapToObj(step().choices()::get).findFirst();
    stops.watch(
        Stream.concat(choice.stream().flatMap(one -> one.stops().stream()), step().stops().stream())
            .toList());
    grader.watch(step());
    actions.run(
        choice.map(LessonStep.Choice::actions).orElse(List.of()),
        step().task().isPresent() ? this::awaitGoal : this::showConsequences);
  }

  private void awaitGoal() {
    phase = Phase.TASK;
    stops.countCommands(goal().isEmpty());
    int awaited = stepNumber;
    BooleanSupplier open = () -> phase == Phase.TASK && stepNumber == awaited;
    if (goal().isEmpty()) {
      return;
    }
    ClaimWatch reached = ClaimWatch.until(stage.cluster(), goal().get());
    actions.when(
        () -> !open.getAsBoolean() || reached.isDecided(),
        () -> {
          reached.end();
          if (open.getAsBoolean()) {
            learner.taskEnded(true);
            showConsequences();
          }
        });
  }

  private Optional<Condition> goal() {
    return step().task().flatMap(LessonStep.Task::goal);
  }

  private void showConsequences() {
    phase = Phase.RUNNING;
    stops.countCommands(true);
    // A learner can reach a goal without the solution's commands, so their output decides nothing.
    int ignored = goal().isPresent() ? evidence().size() : 0;
    actions.run(
        step().then(),
        () ->
            decide(
                evidence().stream()
                    .skip(ignored)
                    .flatMap(shown -> shown.evidence().searched().stream())
                    .collect(Collectors.joining("\n"))));
  }

  private void decide(String output) {
    missedStop = stops.finish();
    result = Optional.of(grader.grade(step(), guessed, output));
    phase = Phase.RESULT;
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

  /** Returns its cluster, and the swarm beside that. */
  public LessonStages stages() {
    return stages;
  }

  /** Returns the cluster that it is played on. */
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

  /** Describes the action that is running, in words for a learner; empty if there is none. */
  public String activity() {
    return actions.activity();
  }

  /** Returns what this step has shown so far. */
  public List<Evidence.Timed> evidence() {
    return actions.evidence();
  }

  /** Returns the files that belong to this step's question. */
  public List<Evidence> files() {
    return files;
  }

  /** Returns the stops that this step has reached so far. */
  public List<LessonRemark> stops() {
    return stops.found();
  }

  /** Returns the time of the move or action that has set this step in motion. */
  public long actedNanos() {
    return actedNanos;
  }

  /** Returns the machines and tasks that this step's task is about. */
  public List<Pointer> taskTargets() {
    return learner.judge().targets();
  }

  /** Returns the commands and faults that solve this step's task. */
  public List<Step> solution() {
    return learner.judge().solution().stream().map(actions::spelledOut).toList();
  }

  /** Returns the commands and edits that solve this step's task, without output. */
  public List<Evidence> solutionOutline() {
    return actions.outline(step().task().map(LessonStep.Task::solution).orElse(List.of()));
  }

  /** Says in words what the task still lacks, such as "m2 is still running."; may be empty. */
  public String remainder() {
    return learner.judge().remainder();
  }

  /** Returns the learner's first action that the lesson has not asked for. */
  public Optional<Mistake> mistake() {
    return learner.firstMistake();
  }

  /** Returns how many criteria of all steps so far were met. */
  public int points() {
    return grader.points();
  }

  /** Returns the first stop of the decided step whose moment never came. */
  Optional<Stop> missedStop() {
    return missedStop;
  }

  /** Returns what has been said since the last call. */
  List<LessonRemark> drainRemarks() {
    return narrator.drain();
  }

  /** Returns this step's result, once its actions have ended. */
  public Optional<StepResult> result() {
    return result;
  }

  /** Returns the checks that broke after this step's result, while the learner was reading. */
  List<LessonProblem> problemsSinceResult() {
    return List.copyOf(problems.subList(result.orElseThrow().problems().size(), problems.size()));
  }

  /** Returns how many guesses have been decided. */
  public int guesses() {
    return grader.guesses();
  }

  /** Returns how many guesses were right. */
  public int rightGuesses() {
    return grader.rightGuesses();
  }
}
