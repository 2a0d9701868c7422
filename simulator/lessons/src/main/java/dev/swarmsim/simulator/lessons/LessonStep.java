package dev.swarmsim.simulator.lessons;

import dev.swarmsim.simulator.report.DiagramLayer;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Criterion;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.scenario.write.TypedStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One step of a {@link Lesson}. Its parts are played in the order of these components; most may be
 * empty.
 *
 * @param line its line in the file, from 1
 * @param layers the optional parts of the drawing at its start; empty for those of the free page
 * @param say the introduction
 * @param files the inline files that are shown with the question
 * @param choices alternatives of which the learner picks one; its actions run after the guess
 * @param ask the question
 * @param options what the learner can guess
 * @param task what the learner must do
 * @param then actions that show the consequences
 * @param stops where playback stops between the guess and the result, after those of the choice
 * @param score what earns a point
 * @param why the explanation
 */
public record LessonStep(
    int line,
    String title,
    Optional<List<DiagramLayer>> layers,
    List<Beat> say,
    List<LessonAction.PrintFile> files,
    List<Choice> choices,
    LessonText ask,
    List<Option> options,
    Optional<Task> task,
    List<LessonAction> then,
    List<Stop> stops,
    List<Criterion> score,
    List<Beat> why) {
  public LessonStep {
    say = List.copyOf(say);
    files = List.copyOf(files);
    choices = List.copyOf(choices);
    options = List.copyOf(options);
    then = List.copyOf(then);
    stops = List.copyOf(stops);
    score = List.copyOf(score);
    why = List.copyOf(why);
  }

  /** An alternative that changes what happens to the swarm. */
  public record Choice(String text, List<LessonAction> actions, List<Stop> stops) {
    public Choice {
      actions = List.copyOf(actions);
      stops = List.copyOf(stops);
    }
  }

  /**
   * A possible guess. The file never marks one as right: the simulation decides.
   *
   * @param condition what must hold at the end of the step
   * @param beside whether the condition is about the swarm beside the lesson's Kubernetes
   * @param shows texts that the step's output must contain
   * @param why comes before the step's explanation if this option is the right one
   * @param reply for a learner who has guessed it, if it is wrong
   */
  public record Option(
      int line,
      String text,
      Optional<Condition> condition,
      boolean beside,
      List<String> shows,
      List<Beat> why,
      List<Beat> reply) {
    public Option {
      shows = List.copyOf(shows);
      why = List.copyOf(why);
      reply = List.copyOf(reply);
    }

    /** Returns whether it has a test; an option without one is never right. */
    public boolean hasTest() {
      return condition.isPresent() || !shows.isEmpty();
    }

    /** Returns whether it describes what happened. */
    public boolean isRight(Facts facts, String output) {
      return hasTest()
          && condition.map(test -> test.holds(facts)).orElse(true)
          && shows.stream().allMatch(output::contains);
    }
  }

  /**
   * The learner's part of a step.
   *
   * @param solution actions that do it for the learner
   * @param goal the state in which it is done, by any means; without one, only the solution counts
   */
  public record Task(LessonText text, List<LessonAction> solution, Optional<Condition> goal) {
    public Task {
      solution = List.copyOf(solution);
    }

    /** Returns the solution's commands and faults as a learner can type them. */
    public List<String> commands() {
      var commands = new ArrayList<String>();
      for (LessonAction action : solution) {
        if (action instanceof LessonAction.Run(Step step)) {
          commands.add(
              step.action() instanceof Action.Command docker && docker.isDocker()
                  ? docker.on() + " $ " + docker
                  : TypedStep.words(step));
        }
      }
      return commands;
    }
  }

  /** Returns all conditions that the step waits for or tests. */
  public Stream<Condition> conditions() {
    Stream<Condition> awaited =
        actions()
            .map(action -> action instanceof LessonAction.Beside(var inner) ? inner : action)
            .filter(LessonAction.Until.class::isInstance)
            .map(until -> ((LessonAction.Until) until).condition());
    return Stream.of(
            awaited,
            task.flatMap(Task::goal).stream(),
            options.stream().flatMap(option -> option.condition().stream()),
            stops.stream().flatMap(stop -> stop.when().stream()),
            score.stream().map(Criterion::condition),
            beats().flatMap(beat -> beat.holds().stream()))
        .flatMap(all -> all);
  }

  /** Returns the beats that every learner reads. */
  Stream<Beat> beats() {
    return Stream.of(say.stream(), stops.stream().map(Stop::beat), why.stream())
        .flatMap(all -> all);
  }

  private Stream<LessonAction> actions() {
    return Stream.of(
            choices.stream().map(Choice::actions),
            task.stream().map(Task::solution),
            Stream.of(then))
        .flatMap(lists -> lists.flatMap(List::stream));
  }

  private Stream<Beat> allBeats() {
    return Stream.of(
            beats(),
            choices.stream().flatMap(choice -> choice.stops().stream()).map(Stop::beat),
            options.stream()
                .flatMap(option -> Stream.concat(option.why().stream(), option.reply().stream())))
        .flatMap(some -> some);
  }

  /** Returns whether any part is about a swarm beside the lesson's Kubernetes. */
  boolean looksBeside() {
    return allBeats().anyMatch(Beat::beside)
        || options.stream().anyMatch(Option::beside)
        || actions().anyMatch(LessonAction.Beside.class::isInstance);
  }

  /** Returns whether a layer is on at any time of the step. */
  public boolean draws(DiagramLayer layer) {
    return layers.map(on -> on.contains(layer)).orElse(true)
        || allBeats().anyMatch(beat -> beat.layers().orElse(List.of()).contains(layer));
  }
}
