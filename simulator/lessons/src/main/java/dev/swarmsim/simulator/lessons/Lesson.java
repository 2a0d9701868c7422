package dev.swarmsim.simulator.lessons;

import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;

/**
 * A parsed lesson file, with all that it tells the page to draw and to point at. It succeeds {@link
 * Lesson}.
 *
 * @param source the text of the file
 * @param scenario the cluster, without steps
 * @param both whether a swarm runs beside the lesson's Kubernetes
 * @param setup what happens before the first step
 * @param remember the points of the closing summary
 * @param next suggested swarmsim commands, without the program's name
 */
public record Lesson(
    String source,
    String title,
    ScenarioSpec scenario,
    boolean both,
    List<LessonAction> setup,
    List<LessonStep> steps,
    List<String> remember,
    List<String> next) {
  /** Slow reading of a new subject, with looks at the drawing. */
  private static final double WORDS_PER_MINUTE = 130;

  private static final double MINUTES_PER_QUESTION = 0.5;

  public Lesson {
    setup = List.copyOf(setup);
    steps = List.copyOf(steps);
    remember = List.copyOf(remember);
    next = List.copyOf(next);
  }

  /** Returns the lesson's name on the command line. */
  public String name() {
    return scenario.name();
  }

  /** Returns a short description. */
  public String about() {
    return scenario.about();
  }

  /** Estimates how many minutes a learner needs, from the words and the questions; at least 1. */
  public long minutes() {
    long words =
        steps.stream()
            .flatMap(LessonStep::beats)
            .mapToLong(beat -> beat.text().template().split("\\s+", -1).length)
            .sum();
    long questions =
        steps.stream().filter(step -> step.options().size() + step.choices().size() > 0).count();
    return Math.max(1, Math.round(words / WORDS_PER_MINUTE + questions * MINUTES_PER_QUESTION));
  }
}
