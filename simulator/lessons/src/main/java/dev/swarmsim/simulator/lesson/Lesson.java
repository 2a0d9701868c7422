package dev.swarmsim.simulator.lesson;

import dev.swarmsim.simulator.scenario.Scenario;
import java.util.List;

/**
 * The texts and actions of a lesson file. {@link LessonScript} has all of it.
 *
 * @param source the text of the file
 * @param scenario the swarm, without steps
 * @param setup what happens before the first step
 * @param remember the points of the closing summary
 * @param next suggested swarmsim commands, without the program's name
 */
public record Lesson(
    String source,
    String title,
    Scenario scenario,
    List<LessonAction> setup,
    List<LessonStep> steps,
    List<String> remember,
    List<String> next) {
  public Lesson {
    setup = List.copyOf(setup);
    steps = List.copyOf(steps);
    remember = List.copyOf(remember);
    next = List.copyOf(next);
  }

  /** Returns the texts and actions of a script. This record has no place for the rest. */
  static Lesson of(LessonScript script) {
    return new Lesson(
        script.source(),
        script.title(),
        Scenario.of(script.scenario()),
        script.setup(),
        script.steps().stream().map(ScriptStep::outline).toList(),
        script.remember(),
        script.next());
  }

  /** Returns the lesson's name on the command line. */
  public String name() {
    return scenario.name();
  }

  /** Returns a short description. */
  public String about() {
    return scenario.about();
  }
}
