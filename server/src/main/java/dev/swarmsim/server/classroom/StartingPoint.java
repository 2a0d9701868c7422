package dev.swarmsim.server.classroom;

import dev.swarmsim.server.lesson.LessonSessions;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The state in which a seat's swarm starts.
 *
 * @param id its name in requests
 * @param title its name on the teacher's page
 * @param header seed and speed, which are the same for all seats
 * @param scenario the cluster; only its inline files are kept, so that no seat can read the host's
 * @param lesson the lesson that is played on it
 * @param setup sends further input to a new world before it is started
 */
public record StartingPoint(
    String id,
    String title,
    SessionHeader header,
    ScenarioSpec scenario,
    Optional<Lesson> lesson,
    Consumer<SessionWorld> setup) {
  /**
   * @throws IllegalArgumentException if the swarm is too large or too fast for a seat
   */
  public StartingPoint {
    int machines = scenario.cluster().names().size();
    if (machines > SeatLimits.MAX_MACHINES) {
      throw new IllegalArgumentException(
          "a seat has at most %d machines, not %d".formatted(SeatLimits.MAX_MACHINES, machines));
    }
    if (header.speed() > SeatLimits.MAX_SPEED) {
      throw new IllegalArgumentException("the speed of a seat is at most " + SeatLimits.MAX_SPEED);
    }
    scenario =
        scenario
            .but()
            .files(new ScenarioFiles(scenario.files().inline(), Optional.empty()))
            .build();
  }

  /** Creates a start without a lesson. */
  public StartingPoint(
      String id,
      String title,
      SessionHeader header,
      ScenarioSpec scenario,
      Consumer<SessionWorld> setup) {
    this(id, title, header, scenario, Optional.empty(), setup);
  }

  /** Returns the start of a lesson. */
  public static StartingPoint of(Lesson lesson, SessionHeader header) {
    return new StartingPoint(
        "lesson:" + lesson.name(),
        lesson.title(),
        header,
        lesson.scenario(),
        Optional.of(lesson),
        world -> LessonSessions.begin(world, lesson));
  }
}
