package dev.swarmsim.cli.browser;

import static dev.swarmsim.cli.browser.DrawingTest.texts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The live page begins with almost nothing, and stays readable as more appears. */
@Tag("slow")
class CalmPageTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final String THREE = "managers: 3, workers: 2";
  private static final String KUBERNETES = "orchestrator: kubernetes, " + THREE;
  private static final String PANELS = "#views [aria-pressed=true]";
  private static final String CARDS =
      "[...document.querySelectorAll('.machine')].map(card => card.getBoundingClientRect())"
          + ".map(({x, y, width}) => [x, y + scrollY, width].map(Math.round).join())";

  /** Most of their buttons are in a menu that is closed. */
  private static Object panels(Browser browser) {
    return browser.eval("[...document.querySelectorAll('" + PANELS + "')].map(e => e.textContent)");
  }

  static Stream<Browser.Screen> screens() {
    return Stream.of(Learner.DESKTOP, new Browser.Screen(1280, 720, false), Browser.PHONE);
  }

  @ParameterizedTest
  @MethodSource("screens")
  void panelsAppearWithTheSuggestionsAndMoveNoCard(Browser.Screen screen) throws Exception {
    try (var page = new ServedPage(THREE, SEED, screen)) {
      Browser browser = page.browser;
      // A paused cluster has its time controls, since nothing happens without Play.
      assertEquals(List.of("Timeline"), panels(browser));
      browser.press("p");
      browser.await("!document.querySelector('.time-bar').checkVisibility()");
      assertEquals(List.of(), panels(browser));
      assertEquals(List.of(), texts(browser, "#logs, #terminal, #events"));
      browser.awaitText("#first-minute:not([hidden])", "The first minute");
      assertEquals(List.of(), browser.accessibilityFindings());
      browser.press("p");
      browser.awaitText(".time-note", "paused");
      Object cards = browser.eval(CARDS);

      browser.clickText("Start a website");
      browser.await("page.player.recording.commands.length > 0");
      page.pass(1, 20);
      browser.awaitText(".visitors", "100 %");
      assertEquals(List.of("Terminal", "Raft logs", "Timeline"), panels(browser));
      assertEquals(cards, browser.eval(CARDS));
      browser.clickText("Crash m1");
      browser.awaitText("#invitation", "Watch the timers");
      page.pass(1, 60);
      browser.clickText("Crash m");
      browser.awaitText("#invitation", "The quorum is gone");
      browser.clickText("Ask for more replicas");
      browser.awaitText("#invitation", "Explain the quorum");

      assertEquals(cards, browser.eval(CARDS));
      assertEquals(
          true,
          browser.eval("document.querySelector('.stage-room').offsetHeight >= innerHeight / 2"));
      assertEquals(
          true,
          browser.eval("innerWidth < 900 || document.documentElement.scrollHeight <= innerHeight"));
      assertEquals(List.of(), browser.accessibilityFindings());
      browser.clickText("Explain the quorum");
      browser.awaitText("#invitation", "Bring the quorum back");
      browser.clickText("Start m");
      page.passUntil(
          "document.getElementById('invitation').innerText.includes('one more failure')");
      browser.clickText("Start m");
      page.passUntil("document.getElementById('invitation').innerText.includes('Go back in time')");
      browser.clickText("Go back in time");
      browser.awaitText(".time-note", "in the past");
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void theChoiceOfPanelsOutlastsAReload() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      page.createService(2);
      browser.click("#view");
      browser.clickText("Raft logs");
      browser.click("#view");
      browser.clickText("Events");
      browser.click("#dismiss");

      browser.eval("delete document.documentElement.dataset.drawn; location.reload()");
      browser.await("document.documentElement?.dataset.drawn");

      assertEquals(List.of("Timeline", "Events"), panels(browser));
      assertEquals(List.of(), texts(browser, "#logs, #invitation"));
      browser.click("#more");
      browser.clickText("Suggest what to try");
      browser.clickText("New here?");
      browser.await("document.body.dataset.lesson === 'first-minute'");
    }
  }

  @Test
  void theLogNamesWhatTheUserDidAndFoldsTheRest() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.PROJECTOR)) {
      Browser browser = page.browser;
      page.createService(5);
      page.post("/step", "{crash: m1}");
      page.pass(1, 70);

      assertEquals(
          List.of("create web", "new leader", "m1 is down"),
          texts(browser, "#logs tr:last-child .named span"));
      assertTrue(texts(browser, "#logs tr:last-child .entry").size() <= 7);
      browser.click("#logs .folded");
      browser.awaitText(".stage-menu", "Entries 1 to ");
    }
  }

  @Test
  void podsOfSeveralNamespacesKeepTheirNamesWhenANodeIsLost() throws Exception {
    try (var page = new ServedPage(KUBERNETES, SEED, Learner.DESKTOP)) {
      Browser browser = page.browser;
      page.pass(1, 10);
      for (String line :
          List.of(
              "create namespace shop",
              "create namespace blog",
              "create deployment web -n shop --image nginx --replicas 6",
              "create deployment web -n blog --image nginx --replicas 4",
              "run bad --image busybox -- false")) {
        page.post("/kubectl", line);
        page.pass(1, 5);
      }
      page.passUntil("document.querySelector('.task.failing')");
      page.post("/kubectl", "delete pod bad --wait=false");
      page.pass(1, 40);
      assertFalse(browser.text("#log").contains("evicted"));
      page.post("/step", "{crash: w1}");
      page.pass(1, 420);

      assertEquals(
          List.of("blog/web", "shop/web"),
          texts(browser, "[data-target='node:w1'] .task-group > span"));
      assertEquals(
          List.of("no power", "NotReady"), texts(browser, "[data-node=w1] > :is(small, .badge)"));
      assertTrue(texts(browser, "#logs .named span").contains("w1 is NotReady"));
      browser.click(".task.terminating");
      browser.clickText("Why?");
      browser.await("/^pod .*\\nconclusion: /m.test(output.innerText)");
      assertEquals(List.of(), browser.accessibilityFindings());
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void aServerThatIsLateIsBusyAndNotLost() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      browser.eval(
          """
          const direct = fetch, held = new Promise(resolve => { window.release = resolve; });
          window.fetch = (...parts) => held.then(() => direct(...parts));
          void page.player.feed.refresh()\
          """);

      browser.awaitText("#busy", "swarmsim is busy");
      assertEquals("", browser.text("#alert"));
      assertEquals(false, browser.eval("document.body.matches('.disconnected')"));
      browser.eval("release()");
      browser.await("!busy.textContent");
    }
  }

  @Test
  void kubernetesStrikesOutLostPodsAndOffersItsOwnLesson() throws Exception {
    try (var page = new ServedPage("orchestrator: kubernetes, " + THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      browser.awaitText("#first-minute:not([hidden])", "What brings a pod back?");
      browser.clickText("Start a website");
      page.passUntil("document.querySelectorAll('.task.running').length === 5");
      page.choose("w1", "Crash");
      browser.await("document.querySelector('.task.lost .clipped')");
      assertEquals(
          "line-through",
          browser.eval(
              "getComputedStyle(document.querySelector('.task.lost"
                  + " .clipped')).textDecorationLine"));

      assertEquals(
          "Opening the lesson…",
          browser.eval("document.getElementById('first-minute').click(); notice.textContent"));
      browser.await("document.body.dataset.lesson === 'pods-and-deployments'");
      browser.awaitText("#panel", "What brings a pod back?");
    }
  }

  @Test
  void pageHasNoControlsBeforeItsFirstFrame() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      browser.call("Network.setBlockedURLs", Map.of("urls", List.of("*/feed.js")));
      browser.eval("location.reload()");
      browser.await("document.querySelector('.connecting') && document.readyState === 'complete'");

      assertEquals(List.of("Connecting…"), texts(browser, "#connecting, button, .card"));
    }
  }
}
