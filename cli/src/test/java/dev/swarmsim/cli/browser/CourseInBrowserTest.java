package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonLibrary;
import dev.swarmsim.simulator.lessons.LessonReader;
import dev.swarmsim.simulator.lessons.page.CoursePage;
import dev.swarmsim.simulator.lessons.page.LessonPage;
import dev.swarmsim.simulator.lessons.play.LessonRehearsal;
import dev.swarmsim.simulator.run.ScenarioRunner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The recorded pages: a site with the first minute, two lessons and a challenge. */
@Tag("slow")
class CourseInBrowserTest {
  private static final long SEED = 42;

  @TempDir private static Path site;
  private static HttpServer server;

  @BeforeAll
  static void publish() throws IOException {
    Chromium.shared(); // Skips the tests before anything is built.
    List<Lesson> lessons =
        Stream.of("first-minute", "quorum-loss", "crash-any-managers", "break-it")
            .map(name -> LessonLibrary.script(name, ScenarioRunner.reader()).orElseThrow())
            .toList();
    for (Lesson lesson : lessons) {
      Files.writeString(
          site.resolve(lesson.name() + ".html"), LessonPage.html(rehearsal(lesson), lessons));
    }
    Files.writeString(
        site.resolve("index.html"), CoursePage.html(lessons, rehearsal(lessons.getFirst())));
    server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            site,
            SimpleFileServer.OutputLevel.NONE);
    server.start();
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.stop(0);
    }
  }

  static Stream<Browser.Screen> screens() {
    return Stream.of(Learner.DESKTOP, Browser.PHONE);
  }

  @ParameterizedTest
  @MethodSource("screens")
  void courseLeadsOnAndRemembersWrongGuesses(Browser.Screen screen) {
    try (Browser browser = open("index.html", screen)) {
      var learner = new Learner(browser);
      assertEquals(List.of(), browser.accessibilityFindings());
      browser.clickText("Start with the first minute");
      finish(learner, browser);
      browser.clickText("Next: Three managers");
      browser.await("document.body?.dataset.lesson === 'quorum-loss'");

      learner.read();
      learner.guess(2);
      learner.react(() -> learner.use("node:m1", "Crash"));
      learner.scene();
      browser.awaitText(".lesson-mistake", "That was m1, not m2.");
      learner.move("undo");
      learner.react(() -> learner.use("node:m2", "Crash"));
      learner.read();
      browser.awaitText(".lesson", "most of the managers, not all of them");
      assertEquals(List.of(), browser.accessibilityFindings());
      finish(learner, browser);
      browser.clickText("All lessons");

      browser.awaitText("[data-lesson=quorum-loss]", "Done: 1 of 5 guesses right");
      browser.awaitText(".course-review", "No, not until m2 is back");
      browser.awaitText("#start", "Continue: Does it matter");
      assertEquals(List.of(), browser.accessibilityFindings());
      browser.clickText("Forget it");
      browser.awaitText("#start", "Start with the first minute");
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void lessonFollowsTheChoiceWithoutStorage() {
    try (Browser browser = open("index.html", Browser.PHONE)) {
      var learner = new Learner(browser);
      browser.call("Page.enable", Map.of());
      browser.call(
          "Page.addScriptToEvaluateOnNewDocument",
          Map.of(
              "source",
              "Object.defineProperty(window, 'localStorage', {get() { throw new Error('denied');"
                  + " }})"));
      browser.click("[data-lesson=crash-any-managers]");
      learner.read();
      learner.choose(5);
      learner.guess(0);
      learner.read();
      browser.awaitText(".lesson-verdict .tone-good", "Nobody");
      browser.awaitText(".stage-sentence", "No quorum");
      finish(learner, browser);
      browser.awaitText(".lesson", "Right guesses: 1 of 2");
      browser.awaitText(".lesson", "This one went another way than you guessed");

      learner.move("rechoose");
      learner.read();
      learner.choose(7);
      learner.guess(0);
      learner.read();

      browser.awaitText(".lesson-verdict", "You guessed right");
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void challengeIsScoredByTheOrderOfItsMoves() {
    try (Browser browser = open("break-it.html", Learner.DESKTOP)) {
      var learner = new Learner(browser);

      playMoves(learner, 3, 4);
      browser.awaitText(".lesson-score", "1 of 2 points Other choices reach 2 points.");
      learner.move("restart");
      playMoves(learner, 4, 3);

      browser.awaitText(".lesson-score", "2 of 2 points");
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void playbackStopsByItselfAtTheDecisiveMoment() {
    try (Browser browser = open("quorum-loss.html", Learner.DESKTOP)) {
      browser.click("[data-move=continue]");
      browser.click(".lesson-guess button");
      browser.click("[data-move=do]");
      browser.awaitText(".lesson-remark", "m2 is off");
      browser.click("[data-move=continue]");
      browser.await("document.querySelector('.lesson[data-scene=playing]')");

      browser.awaitText(".lesson-remark", "You ask for 8");

      assertEquals(browser.text(".lesson time"), browser.text(".time-clock"));
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void firstMinuteOnAPhoneIsOneSentenceAndALargeDrawing() {
    try (Browser browser = open("first-minute.html", Browser.PHONE)) {
      new Learner(browser).scene();

      assertEquals(
          List.of("All lessons", "Continue"),
          DrawingTest.texts(browser, ".site-top a, .time-bar button, .lesson button"));
      assertEquals(
          true, browser.eval("document.querySelector('.scene').offsetHeight > innerHeight / 2"));
    }
  }

  @Test
  void markupInALessonStaysText(@TempDir Path directory) throws Exception {
    String markup = "</title></script><!-- <b>%s &amp;";
    String text =
        "{lesson: 1, name: x, title: '%1$s', about: '\"%1$s', cluster: {managers: 1}, steps: {title: A, why: {say: '%1$s', point: m1}}}"
            .formatted(markup);
    Path file =
        Files.writeString(
            directory.resolve("lesson.html"),
            LessonPage.html(rehearsal(LessonReader.read("x", text, ScenarioRunner.reader()))));
    try (Browser browser = Browser.open(file.toUri().toString(), Browser.PHONE)) {
      browser.awaitText(".lesson-remark", markup);

      assertEquals(markup, browser.text(".lesson-remark"));
      assertEquals(markup, browser.text("h1"));
      assertEquals(false, browser.eval("!!document.querySelector('a, b:not(.stage *)')"));
      assertEquals(List.of(), browser.problems());
    }
  }

  private static void playMoves(Learner learner, int... choices) {
    for (int choice : choices) {
      learner.read();
      learner.choose(choice);
      learner.read();
      learner.move("next");
    }
  }

  /** Plays to the end, always with the first option. */
  private static void finish(Learner learner, Browser browser) {
    for (String scene = learner.read(); !scene.equals("end"); scene = learner.read()) {
      switch (scene) {
        case "guess" -> learner.guess(0);
        case "task" -> learner.move("do");
        default -> learner.move("next");
      }
    }
    assertEquals(List.of(), browser.accessibilityFindings());
  }

  private static LessonRehearsal rehearsal(Lesson lesson) {
    return new LessonRehearsal(lesson, SEED, () -> false);
  }

  private static Browser open(String page, Browser.Screen screen) {
    return Browser.open("http://127.0.0.1:" + server.getAddress().getPort() + "/" + page, screen);
  }
}
