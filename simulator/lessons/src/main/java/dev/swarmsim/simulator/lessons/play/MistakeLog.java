package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import dev.swarmsim.simulator.scenario.write.TypedStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * The wrong actions of a learner. They change nothing in the play, which continues as well as it
 * can, so a recorded session replays the same whatever counts as wrong.
 */
final class MistakeLog implements Observer {
  /** A command that fails sooner was rejected. One that fails later may still take effect. */
  private static final long REJECTION_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Only the first one is shown, unless it is withdrawn. */
  private static final int MAX_MISTAKES = 20;

  private final WorldStage stage;
  private final List<Mistake> mistakes = new ArrayList<>();
  private Optional<Action> latestAction = Optional.empty();

  /** The latest command, while it may still turn out to be another way to the goal. */
  private Optional<Mistake> doubtful = Optional.empty();

  MistakeLog(WorldStage stage) {
    this.stage = stage;
  }

  @Override
  public void faultBegan(FaultBegan began) {
    latestAction = Optional.of(began.action());
  }

  Optional<Mistake> first() {
    return mistakes.stream().findFirst();
  }

  /**
   * Judges the step that has just been applied, whose targets are resolved by now.
   *
   * @param open whether the task is waiting for the learner
   */
  void applied(TaskJudge judge, boolean open, Rewind before) {
    // If the goal is reached now, then not by the earlier command.
    doubtful = Optional.empty();
    if (latestAction.orElse(null) instanceof Fault fault && !(open && judge.accepts(fault))) {
      String words = TypedStep.words(new Step(Optional.empty(), 0, fault, Optional.empty(), 0));
      add(
          new Mistake(
              open ? judge.objection(fault, words) : unasked(words), judge.targets(fault), before));
    }
  }

  /**
   * Judges a docker command that starts now.
   *
   * @param open tells whether the task is waiting for the learner
   * @return receives its exit code
   */
  IntConsumer typed(String line, TaskJudge judge, BooleanSupplier open, Rewind before) {
    var words = DockerWords.of(line);
    boolean task = open.getAsBoolean();
    if (!words.changes()) {
      return _ -> {};
    } else if (task && judge.accepts(words)) {
      doubtful = Optional.empty();
      return _ -> {};
    }
    String shown = Passwords.hide(line);
    var mistake = new Mistake(task ? judge.objection(shown) : unasked(shown), List.of(), before);
    boolean waits = task && judge.mayAccept(words);
    doubtful = task ? Optional.of(mistake) : Optional.empty();
    if (!waits) {
      add(mistake);
    }
    return exitCode -> {
      if (exitCode != 0 && stage.nowNanos() - before.atNanos() < REJECTION_NANOS) {
        mistakes.remove(mistake);
      } else if (waits && open.getAsBoolean() && !judge.isDone()) {
        add(mistake);
      }
    };
  }

  /** Called when the task ends: by the learner's own doing, or by its solution. */
  void taskEnded(boolean byLearner) {
    doubtful.filter(_ -> byLearner).ifPresent(mistakes::remove);
    doubtful = Optional.empty();
  }

  private void add(Mistake mistake) {
    if (mistakes.size() < MAX_MISTAKES) {
      mistakes.add(mistake);
      mistakes.sort(Comparator.comparingLong(one -> one.before().inputs()));
    }
  }

  private static String unasked(String words) {
    return "That was `%s`, which the lesson has not asked for here.".formatted(words);
  }
}
