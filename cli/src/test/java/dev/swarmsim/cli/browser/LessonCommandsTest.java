package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import dev.swarmsim.simulator.lessons.Course;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonAction;
import dev.swarmsim.simulator.lessons.LessonLibrary;
import dev.swarmsim.simulator.lessons.LessonStep;
import dev.swarmsim.simulator.lessons.page.LessonPage;
import dev.swarmsim.simulator.lessons.play.Evidence;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.LessonRehearsal;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Copies each command from the page of a lesson, and plays the lesson again with the copies typed
 * into a shell. {@code -Dswarmsim.lessons=REGEX} selects lessons.
 */
@Tag("slow")
class LessonCommandsTest {
  private static final long SEED = 42;

  /**
   * A function that clicks through a lesson with given choices. It returns what selecting a command
   * gives: first for the results, then for the tasks.
   */
  private static final String COPY =
      """
      (choices => {
        const one = selector => document.querySelector(selector), results = [], tasks = [];
        const copies = selector => [...document.querySelectorAll(selector)].map(line => {
          getSelection().selectAllChildren(line);
          return getSelection().toString();
        });
        for (let moves = 0; moves < 500 && one('.lesson').dataset.scene !== 'end'; moves++) {
          const next = one('[data-move=next]');
          if (next) results.push(...copies('.lesson-output .typed'));
          tasks.push(...copies('.lesson-task .typed'));
          (next ?? one('.lesson-choose')?.children[choices[one('.lesson').dataset.step - 1]]
            ?? one('.lesson-guess button, .lesson-buttons button')).click();
        }
        return [results, tasks];
      })\
      """;

  static Stream<String> lessons() {
    return Course.names().stream()
        .filter(name -> name.matches(System.getProperty("swarmsim.lessons", ".*")));
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void copiedCommandsHaveTheOutcomeOfTheLesson(String name, @TempDir Path directory)
      throws IOException {
    Chromium.shared(); // Skips the test before anything is played.
    Lesson lesson = LessonLibrary.script(name, ScenarioRunner.reader()).orElseThrow();
    Path page = Files.writeString(directory.resolve("a.html"), LessonPage.html(rehearsal(lesson)));

    for (List<Integer> path : pathsThroughEachChoice(lesson)) {
      List<?> copied = copy(page, path);
      List<String> copies = ((List<?>) copied.getFirst()).stream().map(String::valueOf).toList();
      List<Evidence.Command> own = commands(lesson, path);
      var typist = new Typist(lesson.both(), own, copies);

      List<Evidence.Command> typed = commands(typist.retype(lesson, path), path);

      assertEquals(List.of(), List.copyOf(typist.copies), "copies that are no command of it");
      assertIterableEquals(own, typed, "choices " + path);
      var ofTasks = new ArrayList<>((List<?>) copied.getLast());
      ofTasks.removeAll(own.stream().map(Evidence.Command::command).toList());
      assertEquals(List.of(), ofTasks, "commands of a task that its solution does not run");
    }
  }

  private static List<List<Integer>> pathsThroughEachChoice(Lesson lesson) {
    List<Integer> counts = lesson.steps().stream().map(step -> step.choices().size()).toList();
    var paths = new ArrayList<List<Integer>>();
    do {
      int choice = paths.size();
      paths.add(counts.stream().map(count -> choice < count ? choice : 0).toList());
    } while (counts.stream().anyMatch(count -> count > paths.size()));
    return paths;
  }

  private static List<?> copy(Path page, List<Integer> path) {
    try (Browser browser = Browser.open(page.toUri().toString(), Learner.DESKTOP)) {
      var _ = new Learner(browser); // With reduced motion, each click has its effect immediately.
      browser.await(
          "document.querySelector('.lesson') && matchMedia('(prefers-reduced-motion)').matches");
      var copied = (List<?>) browser.eval(COPY + "(" + path + ")");
      assertEquals("end", browser.eval("document.querySelector('.lesson').dataset.scene"));
      browser.eval("localStorage.clear()");
      return copied;
    }
  }

  /** Plays a lesson, and returns the commands that its steps have run on a machine. */
  private static List<Evidence.Command> commands(Lesson lesson, List<Integer> path) {
    var commands = new ArrayList<Evidence.Command>();
    var listener =
        new LessonRehearsal.Listener() {
          @Override
          public void decided(LessonPlay play, DiagramRecorder drawing) {
            for (Evidence.Timed shown : play.evidence()) {
              if (shown.evidence() instanceof Evidence.Command one && !one.node().isEmpty()) {
                commands.add(withoutRemarks(one));
              }
            }
          }
        };
    rehearsal(lesson).play(path, 0, listener);
    return commands;
  }

  /** Only a shell gets some of the simulator's own remarks. */
  private static Evidence.Command withoutRemarks(Evidence.Command one) {
    List<String> lines =
        one.lines().stream().filter(line -> !line.startsWith("swarmsim: ")).toList();
    return new Evidence.Command(one.node(), one.command(), lines, one.failed());
  }

  private static LessonRehearsal rehearsal(Lesson lesson) {
    return new LessonRehearsal(lesson, SEED, () -> false);
  }

  /** Replaces the commands of a lesson with their copies, in the order in which they run. */
  private static final class Typist {
    private final boolean bothOrchestrators;
    private final Deque<Evidence.Command> own;
    private final Deque<String> copies;

    Typist(boolean bothOrchestrators, List<Evidence.Command> own, List<String> copies) {
      this.bothOrchestrators = bothOrchestrators;
      this.own = new ArrayDeque<>(own);
      this.copies = new ArrayDeque<>(copies);
    }

    Lesson retype(Lesson lesson, List<Integer> path) {
      var steps = new ArrayList<LessonStep>();
      for (LessonStep step : lesson.steps()) {
        steps.add(retype(step, path.get(steps.size())));
      }
      return new Lesson(
          lesson.source(),
          lesson.title(),
          lesson.scenario(),
          lesson.both(),
          lesson.setup(),
          steps,
          lesson.remember(),
          lesson.next());
    }

    private LessonStep retype(LessonStep step, int chosen) {
      var choices = new ArrayList<>(step.choices());
      if (!choices.isEmpty()) {
        LessonStep.Choice one = choices.get(chosen);
        choices.set(chosen, new LessonStep.Choice(one.text(), retype(one.actions()), one.stops()));
      }
      Optional<LessonStep.Task> task =
          step.task()
              .map(one -> new LessonStep.Task(one.text(), retype(one.solution()), one.goal()));
      return new LessonStep(
          step.line(),
          step.title(),
          step.layers(),
          step.say(),
          step.files(),
          choices,
          step.ask(),
          step.options(),
          task,
          retype(step.then()),
          step.stops(),
          step.score(),
          step.why());
    }

    private List<LessonAction> retype(List<LessonAction> actions) {
      var typed = new ArrayList<LessonAction>();
      for (LessonAction action : actions) {
        typed.add(
            switch (action) {
              case LessonAction.Run(Step step) -> new LessonAction.Run(retype(step));
              case LessonAction.Retry(Step step) -> new LessonAction.Retry(retype(step));
              default -> action;
            });
      }
      return typed;
    }

    private Step retype(Step step) {
      if (!(step.action() instanceof Action.Command command)) {
        return step;
      }
      // The page leaves out a quiet command, so the next copy may belong to a later one.
      String start = own.remove().command().split(" --format", 2)[0].replace(" ", "");
      if (copies.isEmpty() || !copies.element().replace(" ", "").contains(start)) {
        return step;
      }
      String copy = copies.remove();
      if (bothOrchestrators && command.isDocker()) {
        // As in the terminal of such a lesson, docker means the swarm, which has no shell.
        return step.doing(command.with(command.on(), copy.replaceFirst("^docker ", "")));
      }
      return step.doing(
          new Action.Command(
              "shell",
              command.on(),
              copy,
              command.shows(),
              List.of(),
              command.refused(),
              command.exit(),
              command.as()));
    }
  }
}
