package dev.swarmsim.simulator.runner.exercise;

import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.Scorecard;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.Goal;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** A running exercise: its goals, its rules, and the lines that have been typed. */
public final class ExercisePlay {
  private final WorldStage stage;
  private final Exercise exercise;
  private final StateGoals state;
  private final Scorecard goals;
  private final List<Exercise.Line> typed = new ArrayList<>();

  /** The lines of the scenario's answer that have not been replayed yet. */
  private final Queue<Exercise.Line> planned = new ArrayDeque<>();

  private int characters;

  /** Call it after all events of the exercise's start time. */
  public ExercisePlay(WorldStage stage, Exercise exercise) {
    this.stage = stage;
    this.exercise = exercise;
    if (stage.scenario().goals().stream().anyMatch(Goal.Keeps.class::isInstance)) {
      stage.commands().terminal().furnishHomes();
    }
    this.state = new StateGoals(stage.cluster(), exercise.gone());
    this.goals = new Scorecard(stage.cluster(), stage.scenario().goals(), state::obstacleOf);
    stage.commands().terminal().restrict(new ExerciseRules(exercise, this::hidesCause));
    stage.cluster().infrastructure().holdBackAdvice();
    exercise.answer().ifPresent(answer -> planned.addAll(answer.lines()));
    planNext();
  }

  /**
   * Schedules the next line of the scenario's answer. On a page, a line starts after all events of
   * its time, so a replayed line must wait for them too.
   */
  private void planNext() {
    if (planned.isEmpty()) {
      return;
    }
    stage
        .cluster()
        .infrastructure()
        .queue()
        .instants()
        .atEndOf(
            planned.element().atNanos(),
            () -> {
              if (!planned.isEmpty()) {
                Exercise.Line line = planned.remove();
                var _ = repeat(line.machine(), line.text());
                planNext();
              }
            });
  }

  /**
   * Starts a line that the student has typed, and discards the rest of the scenario's answer.
   *
   * @throws IllegalArgumentException if the answer would become too long
   */
  public TerminalLine type(String machine, String text, TerminalLine.Listener listener) {
    if (typed.size() == Exercise.MAX_LINES
        || characters + text.length() > Exercise.MAX_CHARACTERS) {
      throw new IllegalArgumentException(
          "an answer has at most 2,000 lines and 512 Ki characters; share it, or start again");
    }
    if (text.isBlank()) {
      throw new IllegalArgumentException("the line is empty");
    }
    planned.clear();
    return start(machine, text, listener);
  }

  private TerminalLine start(String machine, String text, TerminalLine.Listener listener) {
    characters += text.length();
    typed.add(new Exercise.Line(stage.nowNanos(), machine, text));
    return stage.commands().type(machine, text, listener);
  }

  /** Starts a line of an answer or a solution, and logs it with its output, as for a step. */
  public TerminalLine repeat(String machine, String text) {
    long startNanos = stage.nowNanos();
    String shown = Passwords.hide(text.strip());
    log(RunLogLine.Kind.COMMAND, machine, ScenarioCatalogue.SHELL + " " + shown);
    TerminalLine line = start(machine, text, TerminalLine.Listener.NONE);
    var _ =
        line.result()
            .thenAccept(result -> {
              result.output().lines().forEach(one -> log(RunLogLine.Kind.OUTPUT, machine, one));
              var end =
                  new CommandEnd(
                      startNanos,
                      stage.nowNanos(),
                      machine,
                      ScenarioCatalogue.SHELL,
                      shown,
                      result.exitCode(),
                      result.output());
              stage.cluster().setup().events().commandEnded(end);
            });
    return line;
  }

  private void log(RunLogLine.Kind kind, String machine, String text) {
    stage.commands().stepContext().log(kind, machine, text);
  }

  public Exercise exercise() {
    return exercise;
  }

  public Scorecard goals() {
    return goals;
  }

  /** Returns the judge of the goals that are not conditions. */
  public StateGoals state() {
    return state;
  }

  /** Returns whether all goals are met, and have been for long enough. */
  public boolean isSolved() {
    return goals.metForNanos().orElse(0) >= exercise.staysNanos();
  }

  /** Returns whether it has been solved at any time so far. */
  public boolean wasSolved() {
    return goals.longestMetNanos() >= exercise.staysNanos();
  }

  public boolean hidesCause() {
    return !exercise.cause().isEmpty() && !wasSolved();
  }

  /** Returns what has been typed, as an answer that is handed in now. */
  public Exercise.Answer answer(String by, int hints) {
    return new Exercise.Answer(by, hints, stage.nowNanos(), typed);
  }
}
