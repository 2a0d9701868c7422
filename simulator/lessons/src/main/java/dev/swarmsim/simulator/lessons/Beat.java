package dev.swarmsim.simulator.lessons;

import dev.swarmsim.simulator.report.DiagramLayer;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.List;
import java.util.Optional;

/**
 * One idea of a lesson: a sentence or two, and what they point at in the drawing.
 *
 * @param line its line in the file, from 1
 * @param points the things that are marked
 * @param layers the optional parts of the drawing from here to the end of the step; empty for no
 *     change
 * @param holds what the text claims, in a form that can be checked
 * @param beside whether it is about the swarm beside the lesson's Kubernetes
 */
public record Beat(
    int line,
    LessonText text,
    List<Pointer> points,
    Optional<List<DiagramLayer>> layers,
    Optional<Condition> holds,
    boolean beside) {
  public Beat {
    points = List.copyOf(points);
  }
}
