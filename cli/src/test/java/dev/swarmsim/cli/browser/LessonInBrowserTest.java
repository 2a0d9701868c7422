package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.simulator.lessons.Course;
import dev.swarmsim.simulator.lessons.LessonStep;
import dev.swarmsim.simulator.lessons.Pointer;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.StepResult;
import dev.swarmsim.simulator.scenario.write.TypedStep;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Lessons in the live page. The served swarm is paused, so the real clock decides nothing. {@code
 * -Dswarmsim.lessons=REGEX} selects lessons, and {@code -Dswarmsim.screenshots=DIR} saves each
 * scene.
 */
@Tag("slow")
class LessonInBrowserTest {
  private static final Map<String, String> MENU_ITEMS =
      Map.of("crash", "Crash", "restart", "Restart", "kill", "Kill");

  /** These need nothing of a phone's layout that the others do not, and take long. */
  private static final List<String> DESKTOP_ONLY =
      List.of("visitors-time-out", "database-restarts", "one-task-missing");

  private static ServedPage page;
  private static Learner learner;

  static Stream<Arguments> lessons() {
    return Course.names().stream()
        .filter(name -> name.matches(System.getProperty("swarmsim.lessons", ".*")))
        .map(name -> Arguments.of(name, 42));
  }

  @AfterAll
  static void stop() {
    if (page != null) {
      page.close();
    }
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void lessonSurvivesAWrongGuessAndActionInEachStep(String name, long seed) throws Exception {
    Browser browser =
        DESKTOP_ONLY.contains(name)
            ? start(name, seed, Learner.DESKTOP)
            : start(name, seed, Browser.PHONE, Learner.DESKTOP);
    List<LessonStep> steps = read(play -> play.lesson().steps());

    for (LessonStep step : steps) {
      play(step);
      if (step.equals(steps.getFirst())) {
        learner.onEachScreen(() -> assertEquals(List.of(), browser.accessibilityFindings()));
      }
      learner.move("next");
    }

    assertEquals("end", learner.scene());
    long questions = steps.stream().filter(step -> !step.options().isEmpty()).count();
    assertEquals(
        questions, browser.eval("document.querySelectorAll('.lesson .course-answer').length"));
    assertEquals(List.of(), browser.problems());
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void stepsAreRetriedAndThePickerShowsTheProgress(long seed) throws Exception {
    Browser browser = start("one-commit", seed, Learner.DESKTOP);
    learner.read();
    assertEquals(List.of(), browser.accessibilityFindings());
    learner.guess(0);
    learner.read();
    learner.move("retry");
    assertEquals("guess", learner.read());
    learner.guess(1);
    learner.read();
    browser.awaitText(".lesson-verdict", "You guessed right");
    learner.move("next");
    learner.move("back");

    assertEquals("guess", learner.read());
    assertEquals("1", browser.eval("document.querySelector('.lesson').dataset.step"));
    browser.clickText("Lessons");
    browser.awaitText("[data-lesson=one-commit]:not(body)", "Begun: 1 of 3 steps");
    browser.awaitText(".course-review", "After 2 ms");
    assertEquals(List.of(), browser.accessibilityFindings());
    browser.clickText("Close");
    assertEquals(List.of(), browser.problems());
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void leavingALessonGivesTheFreePageBack(long seed) throws Exception {
    Browser browser = start("quorum-loss", seed, Learner.DESKTOP);
    learner.read();
    learner.guess(0);
    browser.click("[data-node=m1]");
    assertEquals(
        true,
        browser.eval(
            """
            (([menu, m2]) => menu.top >= m2.bottom || menu.right <= m2.left)(
              ['.stage-menu', '.highlighted'].map(one => document.querySelector(one).getBoundingClientRect()))\
            """),
        "the menu of m1 leaves m2 in view");
    learner.react(() -> browser.clickText("Crash"));
    learner.move("undo");

    browser.clickText("Leave the lesson");

    browser.await(
        "!document.querySelector('.lesson, .highlighted') &&" + " !document.body.dataset.lesson");
    browser.await("!document.getElementById('branches').textContent");
    assertEquals(List.of(), browser.problems());
  }

  private static Browser start(String name, long seed, Browser.Screen... screens) throws Exception {
    if (page == null) {
      page = new ServedPage("managers: 1", seed, Learner.DESKTOP);
      learner = new Learner(page.browser);
    }
    Browser browser = page.browser;
    learner.useScreens(List.of(screens));
    Object before = browser.eval("page.player.feed.state.world");
    browser.eval("localStorage.clear(); document.querySelector('dialog[open]')?.close()");
    browser.clickText("Lessons");
    browser.click(".course-lesson[data-lesson=" + name + "]");
    browser.await(
        "document.body.dataset.lesson === '%s' && page.branch > 1 && page.player.feed.state.world !== '%s' && document.querySelector('.lesson[data-step=\"1\"]')"
            .formatted(name, before));
    return browser;
  }

  private static void play(LessonStep step) {
    learner.read();
    if (!step.choices().isEmpty()) {
      learner.choose(0);
    }
    if (!step.options().isEmpty()) {
      assertEquals("guess", learner.scene());
      // Where every option has a test, the first is wrong after the first choice.
      learner.guess(
          IntStream.range(0, step.options().size())
              .filter(index -> !step.options().get(index).hasTest())
              .findFirst()
              .orElse(0));
    }
    String scene = learner.scene();
    crashAnotherMachineAndUndo();
    assertEquals(scene, learner.scene());
    if (step.task().isPresent()) {
      doTask();
    }
    assertEquals("result", learner.read());
    StepResult result = read(play -> play.result().orElseThrow());
    assertEquals(List.of(), result.problems());
    int stops =
        step.stops().size()
            + step.choices().stream().limit(1).mapToInt(choice -> choice.stops().size()).sum();
    assertEquals(stops, read(LessonPlay::stops).size());
    read(LessonPlay::guessed)
        .ifPresent(index -> {
          String reply = result.replies().get(index).getFirst().text().replace("`", "");
          page.browser.awaitText(".lesson-remark", reply);
        });
  }

  private static void crashAnotherMachineAndUndo() {
    // The first stop is shown while the rest of its step is still computed.
    LiveWorld live = world();
    live.await(() -> live.lesson().orElseThrow().phase() != LessonPlay.Phase.RUNNING, 60_000)
        .join();
    // The picture may show an earlier time, and the machine must run at both.
    Object drawn =
        page.browser.eval(
            "page.player.stage.frame.machines.filter(m => m.state === 'up').map(m => m.name)");
    String other =
        read(play ->
            play.stage().names().stream()
                .filter(name -> play.stage().facts().up(name) && ((List<?>) drawn).contains(name))
                .filter(name ->
                    play.taskTargets().stream().noneMatch(target -> target.name().equals(name)))
                .findFirst()
                .or(() ->
                    play.stage().names().stream().filter(play.stage().facts()::up).findFirst())
                .orElseThrow());
    String hash = read(play -> play.stage().traceHash());
    learner.use("node:" + other, "Crash");
    page.browser.await("document.querySelector('.lesson[data-scene=mistake]')");
    assertEquals("mistake", learner.scene());
    assertTrue(
        page.browser.text(".lesson-mistake").matches("That was (crash )?" + other + "[,.].*"));
    learner.move("undo");
    assertEquals("Leave the lesson", page.browser.text("#branches"));
    assertEquals(
        true, page.browser.await("!page.isSplit || page.otherState?.world === page.state.world"));
    assertEquals(hash, read(play -> play.stage().traceHash()));
  }

  /** Does simple faults by hand, and leaves the rest to the lesson. */
  private static void doTask() {
    List<String> lines = read(play -> play.solution().stream().map(TypedStep::words).toList());
    String item = lines.size() == 1 ? MENU_ITEMS.get(lines.getFirst().split(" ", -1)[0]) : null;
    if (item == null || read(LessonPlay::taskTargets).isEmpty()) {
      learner.move("do");
      return;
    }
    for (Pointer target : read(LessonPlay::taskTargets)) {
      LiveWorld live = world();
      long requests = live.enter(_ -> live.latestRequest()).join();
      learner.use(target.toString(), item);
      live.await(() -> live.latestRequest() > requests, 10_000).join();
    }
    learner.react(() -> world().skip(TimeUnit.MILLISECONDS.toNanos(100)).join());
  }

  private static LiveWorld world() {
    return page.world.branches().all().getLast().world().live();
  }

  private static <T> T read(Function<LessonPlay, T> reader) {
    LiveWorld live = world();
    return live.enter(_ -> reader.apply(live.lesson().orElseThrow())).join();
  }
}
