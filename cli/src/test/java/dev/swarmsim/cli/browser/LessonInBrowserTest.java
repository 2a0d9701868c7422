package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.lesson.Lesson;
import dev.swarmsim.simulator.lesson.LessonLibrary;
import dev.swarmsim.simulator.lesson.LessonReader;
import dev.swarmsim.simulator.lesson.page.LessonPage;
import dev.swarmsim.simulator.lesson.play.LessonRehearsal;
import dev.swarmsim.simulator.run.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The served swarm is paused and playback is skipped, so the real clock decides nothing. */
@Tag("slow")
class LessonInBrowserTest {
  private static final int LESSON_BRANCH = 2;

  @ParameterizedTest
  @ValueSource(longs = 42)
  void liveLessonIsPlayedToItsEnd(long seed) throws Exception {
    try (var page = new ServedPage("managers: 1", seed, Browser.WIDE)) {
      Browser browser = page.browser;
      browser.clickText("Lessons");
      browser.click("[data-lesson=quorum-loss]");

      guess(browser, 1, "Yes");
      crashByMouse(page, "m2");
      finishStep(browser, "You guessed right");
      guess(browser, 2, "Neither");
      crashByMouse(page, "m3");
      finishStep(browser, "Not what you guessed. Result: Only the list");
      guess(browser, 3, "All 8");
      finishStep(browser, "The swarm does not have a leader");
      browser.awaitText(".stage-sentence", "No quorum");
      guess(browser, 4, "No");
      browser.click("[data-move=do]");
      finishStep(browser, "7 of 8 containers run");
      guess(browser, 5, "10");
      browser.click("[data-move=do]");
      browser.click("[data-move=skip]");
      browser.awaitText(".lesson-result", "happened after all");
      assertEquals(List.of(), browser.accessibilityFindings());
      browser.click("[data-move=next]");

      browser.awaitText(".lesson", "Right guesses: 4 of 5");
      assertEquals(
          10,
          page.branch(LESSON_BRANCH).live().submit(stage -> stage.facts().replicas("web")).join());
      assertEquals(List.of(), browser.problems());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void offlinePageFollowsTheChoice(long seed, @TempDir Path directory) throws IOException {
    Lesson lesson =
        LessonLibrary.named("crash-any-managers", ScenarioRunner.reader()).orElseThrow();
    try (Browser browser = open(lesson, seed, directory)) {
      browser.clickText("m2 and m3");
      guess(browser, 1, "Still m1");
      awaitRecordedResult(browser, "Not what you guessed. Result: There is no leader");
      browser.awaitText(".stage-sentence", "No quorum");

      browser.clickText("Try another choice");
      browser.clickText("None");
      guess(browser, 1, "Still m1");
      awaitRecordedResult(browser, "You guessed right");
      assertEquals(List.of(), browser.accessibilityFindings());
      browser.press("Enter");
      guess(browser, 2, "Nothing");
      awaitRecordedResult(browser, "You guessed right");
      browser.clickText("Finish");

      browser.awaitText(".lesson", "Right guesses: 2 of 2");
      assertEquals(List.of(), browser.problems());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void markupInALessonStaysText(long seed, @TempDir Path directory) throws Exception {
    String markup = "</title></script><!-- <b>%s &amp;";
    String text =
        "{lesson: 1, name: x, title: '%1$s', cluster: {managers: 1}, steps: {title: A, why: '%1$s'}}"
            .formatted(markup);
    try (Browser browser =
        open(LessonReader.read("x", text, ScenarioRunner.reader()), seed, directory)) {
      awaitRecordedResult(browser, markup);

      assertEquals(markup, browser.text("h1"));
      assertEquals(List.of(), browser.problems());
    }
  }

  private static Browser open(Lesson lesson, long seed, Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("lesson.html"),
            LessonPage.html(new LessonRehearsal(lesson, seed, () -> false)));
    return Browser.open(file.toUri().toString(), Browser.PHONE);
  }

  private static void guess(Browser browser, int step, String option) {
    browser.awaitText(".lesson[data-step='" + step + "'] .lesson-guess", option);
    Object index =
        browser.eval(
            "[...document.querySelector('.lesson-guess').children].findIndex(e => e.textContent ==="
                + " '"
                + option
                + "') + 1");
    browser.click(".lesson-guess :nth-child(" + index + ")");
    browser.awaitText(".lesson", "Your guess: " + option);
  }

  private static void crashByMouse(ServedPage page, String node) {
    page.browser.awaitText(".lesson-task", "Crash " + node);
    page.choose(node, "Crash");
    page.browser.awaitText("#log", node + " loses power");
    page.pass(LESSON_BRANCH, 1);
  }

  private static void finishStep(Browser browser, String text) {
    browser.click("[data-move=skip]");
    browser.awaitText(".lesson[data-phase=result]", text);
    browser.click("[data-move=next]");
  }

  /** Skips the playback, unless it has ended by itself. */
  private static void awaitRecordedResult(Browser browser, String text) {
    browser.eval("document.querySelector('[data-move=skip]')?.click()");
    browser.awaitText(".lesson-result", text);
  }
}
