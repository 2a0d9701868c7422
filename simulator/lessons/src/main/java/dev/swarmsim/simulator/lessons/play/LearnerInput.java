package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.lessons.LessonStep;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/**
 * Judges a learner's own commands and faults against the step's task, and keeps the points to which
 * the learner can go back. It only observes the world.
 */
final class LearnerInput {
  private final WorldStage stage;
  private final LongSupplier inputs;
  private final MistakeLog mistakes;
  private final List<Rewind> stepStarts = new ArrayList<>();
  private TaskJudge judge;

  /**
   * Begins to observe a stage.
   *
   * @param inputs counts the moves and actions that have entered the world, with the current one
   */
  LearnerInput(WorldStage stage, LongSupplier inputs) {
    this.stage = stage;
    this.inputs = inputs;
    this.mistakes = new MistakeLog(stage);
    this.judge = new TaskJudge(stage, Optional.empty());
    stage.watchedBy(mistakes);
  }

  void stepBegan(LessonStep step) {
    stepStarts.add(new Rewind(inputs.getAsLong(), stage.nowNanos()));
    judge = new TaskJudge(stage, step.task());
  }

  /** Returns the judge of the current step's task. */
  TaskJudge judge() {
    return judge;
  }

  /**
   * Judges a step that has just been applied.
   *
   * @param open whether the task is waiting for the learner
   */
  void applied(boolean open) {
    mistakes.applied(judge, open, beforeThisInput());
  }

  /**
   * Judges a command that starts now.
   *
   * @param open tells whether the task is waiting for the learner
   * @return receives its exit code
   */
  IntConsumer typed(String line, BooleanSupplier open) {
    return mistakes.typed(line, judge, open, beforeThisInput());
  }

  /**
   * Judges a command or fault for the task that the play starts now.
   *
   * @return receives its exit code, which for a fault is 0 if it was applied
   */
  IntConsumer attempted(Action action) {
    if (action instanceof Action.Command command) {
      return typed(command.toString(), () -> true);
    }
    Rewind before = beforeThisInput();
    return exitCode -> {
      if (exitCode == 0 && action instanceof Fault) {
        mistakes.applied(judge, true, before);
      }
    };
  }

  /** Called when the task ends: by the learner's own doing, or by its solution. */
  void taskEnded(boolean byLearner) {
    mistakes.taskEnded(byLearner);
  }

  Optional<Mistake> firstMistake() {
    return mistakes.first();
  }

  /**
   * Returns the point that a move back leads to; empty if there is none.
   *
   * @param ended whether all steps are done, so that the last one is the previous one
   */
  Optional<Rewind> rewind(Rewind.To to, boolean ended) {
    if (to == Rewind.To.UNDO) {
      return firstMistake().map(Mistake::before);
    }
    int index = stepStarts.size() - (to == Rewind.To.BACK && !ended ? 2 : 1);
    return index < 0 ? Optional.empty() : Optional.of(stepStarts.get(index));
  }

  private Rewind beforeThisInput() {
    return new Rewind(inputs.getAsLong() - 1, stage.nowNanos());
  }
}
