package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.lessons.Pointer;
import java.util.List;

/**
 * Something that a learner did to the swarm, and that the lesson has not asked for.
 *
 * @param text what it was, in a sentence for the learner
 * @param points the machines or tasks that it hit
 * @param before the point just before it
 */
public record Mistake(String text, List<Pointer> points, Rewind before) {
  public Mistake {
    points = List.copyOf(points);
  }
}
