package dev.swarmsim.server.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonReader;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** A served class with a short lesson. The real clock is stopped: time passes only by skipping. */
record TestClass(ClassroomServer server, ClassStore store) implements AutoCloseable {
  /** The right options are 1 and then 0. The class of {@link RecordedClassTest} has this text. */
  static final String LESSON =
      """
      lesson: 1
      name: two-crashes
      title: Two crashes
      about: Two questions.
      cluster: {managers: 3, workers: 1}
      steps:
        - title: First
          ask: Is m2 up after its crash?
          options:
            - {text: "Yes", if: up(m2)}
            - {text: "No", if: not up(m2)}
          task: Crash m2.
          do: {crash: m2}
          goal: not up(m2)
          why: It has no power.
        - title: Second
          ask: Is m1 up?
          options:
            - {text: "Up", if: up(m1)}
            - {text: "Down", if: not up(m1)}
          then:
            - wait: 1s
          why: It was left alone.
      """;

  static TestClass open(int seats, ClassStore store) throws Exception {
    return open(seats, store, LESSON);
  }

  static TestClass open(int seats, ClassStore store, String source) throws Exception {
    ScenarioReader reader = ScenarioRunner.reader();
    Lesson lesson = LessonReader.read("test", source, reader);
    var header =
        new SessionHeader(
            Long.getLong("swarmsim.seed", 42),
            0,
            1,
            false,
            new Build("test", "", ""),
            ScenarioWriter.write(lesson.scenario()));
    var plain = new StartingPoint("swarm", "No lesson", header, lesson.scenario(), _ -> {});
    try {
      return new TestClass(
          new ClassroomServer(
              seats,
              List.of(StartingPoint.of(lesson, header), plain),
              reader,
              ListenOptions.free(),
              store,
              ResourceProbe.jvm(),
              () -> 0),
          store);
    } catch (IllegalArgumentException rejected) {
      store.close();
      throw rejected;
    }
  }

  ClassClient teacher() {
    return ClassClient.at(server.teacherUrl());
  }

  ClassClient join(String name) {
    return ClassClient.at(server.joinUrls().getFirst()).join(server.joinCode(), name);
  }

  /** Returns a browser of an earlier server, at this one's port. */
  ClassClient again(ClassClient student) {
    return new ClassClient(
        URI.create(server.joinUrls().getFirst()).resolve(student.base().getPath()),
        student.cookie());
  }

  Map<?, ?> overview() {
    return ClassClient.json(teacher().get("class"));
  }

  /** Returns a question as the teacher's page gets it. */
  Map<?, ?> question(int index) {
    return (Map<?, ?>) ((List<?>) overview().get("questions")).get(index);
  }

  /** Returns the lines of the results after their header. */
  List<String> results() {
    return teacher().get("results.csv").body().lines().skip(1).toList();
  }

  static Map<?, ?> lesson(ClassClient seat) {
    return ClassClient.json(seat.get("lesson"));
  }

  /** Does the first step's task, and reads its result as the page does. */
  static void finishFirstStep(ClassClient seat) {
    seat.post("lesson/do", "");
    seat.post("lesson/skip", "");
    assertEquals("result", lesson(seat).get("phase"));
  }

  @Override
  public void close() {
    server.close();
    store.close();
  }
}
