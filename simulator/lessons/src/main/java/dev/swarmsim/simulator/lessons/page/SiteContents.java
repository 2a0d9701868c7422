package dev.swarmsim.simulator.lessons.page;

import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;

/**
 * The parts that a site contains, which decide the links on its pages.
 *
 * @param exercises scenarios with an exercise; none unless it is live
 * @param live whether it has the files of {@link LiveSite}
 * @param manual whether it has the directory {@code manual}
 */
public record SiteContents(
    List<Lesson> lessons, List<ScenarioSpec> exercises, boolean live, boolean manual) {
  public SiteContents {
    lessons = List.copyOf(lessons);
    exercises = List.copyOf(exercises);
  }

  /** Returns a site that has only the recordings of these lessons. */
  public static SiteContents of(List<Lesson> lessons) {
    return new SiteContents(lessons, List.of(), false, false);
  }
}
