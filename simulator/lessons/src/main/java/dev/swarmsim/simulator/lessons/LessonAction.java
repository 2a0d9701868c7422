package dev.swarmsim.simulator.lessons;

import dev.swarmsim.simulator.lessons.experiment.Experiment;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.concurrent.TimeUnit;

/**
 * Something that a lesson does or shows. Each action starts when the one before it has ended.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public sealed interface LessonAction {
  /** The longest virtual time that one action may take. */
  long MAX_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** Runs a command or a fault. */
  record Run(Step step) implements LessonAction {}

  /** Repeats a command until it ends as its step expects, and shows only that last try. */
  record Retry(Step step) implements LessonAction {}

  /**
   * Changes one line of a file on a machine, as a learner would in an editor.
   *
   * @param start the beginning of the line that is meant, without its indent; the first one counts
   * @param removes whether that line is removed
   * @param added the text that follows or replaces it, and gets its indent; may be empty
   */
  record Edit(int line, String node, String path, String start, boolean removes, String added)
      implements LessonAction {}

  /** Lets virtual time pass. */
  record Wait(long nanos) implements LessonAction {}

  /** Waits until a condition holds, which is expected to take a time within the given limits. */
  record Until(int line, Condition condition, long minNanos, long maxNanos)
      implements LessonAction {
    /** Waits for as long as an action may take. */
    public Until(int line, Condition condition) {
      this(line, condition, 0, MAX_NANOS);
    }
  }

  /** Waits for, or shows, the swarm beside the lesson's Kubernetes. */
  record Beside(LessonAction action) implements LessonAction {}

  /** Shows one of the lesson's inline files. */
  record PrintFile(int line, String path) implements LessonAction {}

  /** Runs an experiment apart from the lesson's swarm, and shows its result. */
  record Measure(Experiment experiment) implements LessonAction {}

  /** Shows the swarm now, or what has happened in this step. */
  enum Show implements LessonAction {
    SWARM,
    LOG,
    ELECTIONS,
    MESSAGES
  }
}
