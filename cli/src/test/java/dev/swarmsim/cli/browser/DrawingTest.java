package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.text.json.Json;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the drawing explains: visitors, commands, logs, zones, networks and versions. */
@Tag("slow")
class DrawingTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final String WEB =
      "service create -d --name web --replicas 4 -p 80:80 --constraint node.role==worker"
          + " nginx:1.27";

  static Stream<Browser.Screen> screens() {
    return Stream.of(Browser.WIDE, Browser.PHONE);
  }

  @ParameterizedTest
  @MethodSource("screens")
  void theSiteStaysUpWhileACommandBouncesOff(Browser.Screen screen) throws Exception {
    try (var page = new ServedPage("managers: 3, workers: 2", SEED, screen)) {
      Browser browser = page.browser;
      page.post("/docker", WEB);
      page.pass(1, 10);
      browser.awaitText(".command", "committed");

      page.post("/step", "{crash: [m2, m3]}");
      page.post("/docker", "service scale web=10");
      page.pass(1, 1);
      browser.awaitText(".command", "service scale web=10waiting");
      assertEquals(List.of("2 scale web=10"), texts(browser, ".commit-line + td .entry.waiting"));
      page.pass(1, 40);

      browser.awaitText(".command.tone-bad", "not confirmed");
      assertEquals("can change nothing", browser.text(".operator .actor-state"));
      assertEquals("100 % served", browser.text(".visitors .actor-state"));
      browser.awaitText(".stage-sentence", "The site stays up, but nothing can be changed.");
      assertEquals(List.of(), browser.accessibilityFindings());
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void operatorCanChangeNothingWithAStalledDiskOrWithoutAnApiServer() throws Exception {
    try (var page =
        new ServedPage("orchestrator: kubernetes, managers: 1, workers: 1", SEED, Browser.WIDE)) {
      page.apply(ServedPage.workload("Deployment", "shop", "web", 1, ""));
      page.post("/step", "{stall: cp1, for: 5s}");
      page.pass(1, 2);
      page.browser.awaitText("[data-node=cp1]", "disk stalled");
      page.browser.awaitText(".operator .actor-state", "can change nothing");

      page.pass(1, 10);
      page.browser.awaitText(".operator .actor-state", "can make changes");

      page.post("/step", "{kill: cp1, process: api-server}");
      page.pass(1, 2);
      page.browser.awaitText(".stage-sentence", "no working API server");
      page.browser.awaitText(".operator .actor-state", "can change nothing");
    }
  }

  @Test
  void visitorsFailAtADeadWorkerUntilTheMeshDropsIt() throws Exception {
    try (var page = new ServedPage("managers: 1, workers: 2", SEED, Browser.WIDE)) {
      page.post("/docker", WEB);
      page.pass(1, 10);
      page.browser.click("#view");
      page.browser.clickText("Events");
      page.post("/step", "{crash: w1}");
      page.pass(1, 2);
      page.browser.awaitText(
          ".stage-sentence", "w1 is silent, but Swarm has not noticed that yet.");
      page.browser.awaitText(".visitors", "50 %");
      page.browser.await("document.querySelector('.request.doomed, .request.failed')");
      page.pass(1, 6);

      page.browser.awaitText(".visitors", "100 %");
      assertEquals(List.of(), texts(page.browser, ".request.doomed, .request.failed"));
      assertEquals(
          List.of(
              "All visitors of web are served again",
              "50 % of the visitors of web fail",
              "web is down to 2 of 4 tasks",
              "w1 loses power"),
          texts(page.browser, "#log span").subList(0, 4));
    }
  }

  @Test
  void twoEntriesCompeteForOneIndexInAPartition() throws Exception {
    try (var page = new ServedPage("managers: 3, workers: 2", SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      page.createService(2);
      page.post("/step", "{isolate: m1}");
      page.post("/docker", "service scale -d web=9");
      page.pass(1, 60);

      browser.awaitText(".entry.conflict", "scale web=9");
      assertEquals(
          true,
          browser.eval(
              """
              (() => {
                const cell = document.querySelector('.entry.conflict').parentNode;
                const below = cell.parentNode.nextSibling.children[cell.cellIndex];
                return below.textContent.includes('new leader') && below.offsetLeft === cell.offsetLeft;
              })()\
              """));
      assertEquals(List.of("m1"), texts(browser, "[data-target='side:1'] [data-node] b"));
      browser.click(".entry.conflict");
      browser.awaitText(".stage-menu", "which will replace this one");
      browser.press("Escape");

      page.post("/step", "{heal: all}");
      page.pass(1, 60);
      assertEquals(List.of(), texts(browser, ".entry.conflict, .region.side"));
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void zonesNetworksAndVersionsAreLayersThatALessonChooses() throws Exception {
    try (var page = new ServedPage("managers: 1, workers: 2", SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      for (String line :
          List.of(
              "node update --label-add zone=a m1",
              "node update --label-add zone=<b> w1",
              "node update --label-add zone=a w2",
              "network create -d overlay front",
              WEB.replace(" -p", " --network front -p"),
              "service create -d --name db redis",
              "service update -d --image nginx:1.28 --update-delay 1m web")) {
        page.post("/docker", line);
        page.pass(1, 15);
      }

      assertEquals(List.of("m1", "w2"), texts(browser, "[data-target='zone:a'] [data-node] b"));
      assertEquals(List.of("zone <b>", "zone a"), texts(browser, ".region-label"));
      assertEquals(
          "Network front joins web", browser.eval("document.querySelector('.network').ariaLabel"));
      assertEquals(
          List.of("3 × nginx:1.27", "1 × nginx:1.28"), texts(browser, ".workload span.swatch"));
      assertEquals(2L, webColours(browser));
      assertEquals(List.of(), browser.accessibilityFindings());

      browser.eval("page.player.stage.direct({layers: [], spoilers: false, targets: ['node:w1']})");
      assertEquals(
          List.of(), texts(browser, ".zone, .network, .stage .log-grid, .seats, .raft, .actor"));
      assertEquals(1L, webColours(browser));
      assertEquals("", browser.text(".stage-sentence > span"));
      assertEquals(List.of("w1"), texts(browser, ".highlighted [data-node] b"));
    }
  }

  @Test
  void wordsAndRolesAreExplainedOnTap() throws Exception {
    try (var page = new ServedPage("managers: 3", SEED, Browser.PHONE)) {
      Browser browser = page.browser;
      browser.tap("[data-term=quorum]");
      browser.awaitText(".term-tip", "More than half of all managers");
      page.choose("m1", "Why?");
      browser.awaitText(".stage-menu", "It stays leader while 2 of 3 managers");
      assertEquals(List.of(), texts(browser, ".term-tip"));
      browser.press("Escape");
      browser.clickText("Help");
      browser.awaitText(".legend", "One circle for each manager");
      assertEquals(List.of(), browser.accessibilityFindings());
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void theSceneFollowsItsRoomWhenThatGetsNarrower() throws Exception {
    try (var page = new ServedPage("managers: 5, workers: 2", SEED, Browser.PROJECTOR)) {
      page.browser.resize(new Browser.Screen(760, 1080, false));

      page.browser.await(
          """
          (() => {
            const room = document.querySelector('.stage-room'), size = parseFloat(room.firstChild.style.fontSize);
            return size > 14 && size < 19 && room.scrollWidth <= room.clientWidth;
          })()\
          """);
    }
  }

  private static Object webColours(Browser browser) {
    return browser.eval(
        "new Set([...document.querySelectorAll('[data-task^=web].running')].map(task =>"
            + " getComputedStyle(task).backgroundColor)).size");
  }

  /** Returns the texts of the visible elements. */
  static List<?> texts(Browser browser, String selector) {
    return (List<?>)
        browser.eval(
            "[...document.querySelectorAll(%s)].filter(e => e.checkVisibility()).map(e => e.textContent.trim())"
                .formatted(Json.compact(selector)));
  }
}
