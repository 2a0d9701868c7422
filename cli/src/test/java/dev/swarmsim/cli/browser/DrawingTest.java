package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.simulator.base.text.json.Json;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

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
  void containersAndVisitorsOutliveTheOnlyManagersDisk() throws Exception {
    try (var page = new ServedPage("managers: 1, workers: 1", SEED, Browser.WIDE)) {
      page.post(
          "/docker", "service create -d --name web -p 80:80 --constraint node.role==worker nginx");
      page.pass(1, 10);
      page.post("/step", "{replace: m1}");
      page.pass(1, 20);

      page.browser.awaitText(
          ".stage-sentence", "No manager has the swarm's data. 1 container is running on w1.");
      assertEquals(List.of("web.1"), texts(page.browser, ".task.running"));
      page.browser.awaitText(".visitors", "100 %");
      assertEquals(List.of(), page.browser.problems());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"swarm", "kubernetes"})
  void standaloneContainerIsDrawnWithItsVisitors(String orchestrator) throws Exception {
    String cluster = "orchestrator: %s, managers: 1, workers: 1".formatted(orchestrator);
    try (var page = new ServedPage(cluster, SEED, Browser.WIDE)) {
      page.post("/shell", "ssh w1 docker run -d --name solo -p 8080:80 nginx");
      page.pass(1, 20);

      assertEquals(List.of("solo"), texts(page.browser, "[data-target='node:w1'] .task"));
      page.browser.awaitText(".visitors", "100 %");
      assertFalse(page.browser.text("#invitation").contains("Nothing runs"));
      page.browser.click("[data-task=solo]");
      page.browser.awaitText(".stage-menu", "a standalone container");

      page.post("/shell", "ssh w1 docker rm -f solo");
      page.pass(1, 5);
      assertEquals(List.of(), texts(page.browser, ".machine .task"));
      assertEquals(List.of(), page.browser.problems());
    }
  }

  @Test
  void visitorsAreDrawnOnceAPortHasBeenOpen() throws Exception {
    try (var page = new ServedPage("managers: 1", SEED, Browser.WIDE)) {
      page.createService(1);
      assertEquals(true, page.browser.eval("!!document.querySelector('.no-visitors')"));

      page.post("/docker", "service update -d --publish-add 80:80 web");
      page.pass(1, 20);
      page.post("/docker", "service update -d --publish-rm 80 web");
      page.pass(1, 20);

      page.browser.awaitText(".floor:not(.no-visitors) .visitors", "no open port");
    }
  }

  @Test
  void keysOfAnAnswerAreNoCommandsAndCtrlCIsNoFailure() throws Exception {
    try (var page = new ServedPage("managers: 1", SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      String scenario =
          """
          scenario: 1
          name: keys
          cluster: {managers: 1}
          about: Nothing is broken.
          exercise:
            title: Keys
            start: 5s
            goals: [{text: It has web, if: replicas(web) == 1}]
            answer:
              until: 20s
              lines:
                - {at: 10s, on: m1, shell: vi a.txt}
                - {at: 11s, on: m1, shell: ":wq\\nsaved text"}
                - {at: 12s, on: m1, shell: watch docker node ls}
                - {at: 15s, on: m1, shell: ^C}
          """;
      browser.eval(
          ("page.post('scenario?paused=true', %s).then(reply => reply.ok"
                  + " ? page.showBranch(JSON.parse(reply.text).id) : Promise.reject(reply.text))")
              .formatted(Json.compact(scenario)));
      page.passUntil("document.querySelector('#output .note')");

      browser.awaitText(".command", "node lsinterrupted");
      assertEquals(List.of("vi a.txt", "watch docker node ls"), texts(browser, "#output .typed"));
      assertEquals(List.of(), texts(browser, "#output .error"));
      browser.awaitText("#output details", "saved text");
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
