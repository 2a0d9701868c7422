package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.lessons.Pointer;
import dev.swarmsim.simulator.report.DiagramLayer;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A beat as it is said at one time, with its placeholders and pointers resolved.
 *
 * @param line the beat's line in the file
 * @param layers the optional parts of the drawing beside it; empty for those of the free page
 * @param facts the values that its text and its conditions rely on
 * @param beside whether it is about the swarm beside the lesson's Kubernetes
 */
public record LessonRemark(
    int line,
    long atNanos,
    String text,
    List<Pointer> points,
    Optional<List<DiagramLayer>> layers,
    List<Map.Entry<Fact, Value>> facts,
    boolean beside) {
  public LessonRemark {
    points = List.copyOf(points);
    facts = List.copyOf(facts);
  }

  /** Returns the texts as one paragraph. */
  public static String joined(List<LessonRemark> remarks) {
    return remarks.stream().map(LessonRemark::text).collect(Collectors.joining(" "));
  }
}
