package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.report.compare.KubernetesPhase;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The live page as people use it. */
@Tag("slow")
class LiveDiagramTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final String THREE = "managers: 3, workers: 2";
  private static final String SENTENCE = ".stage-sentence";

  enum Device {
    MOUSE,
    TOUCH,
    KEYBOARD
  }

  @ParameterizedTest
  @EnumSource
  void twoCrashesEndTheQuorumButNotTheContainers(Device device) throws Exception {
    try (var page =
        new ServedPage(THREE, SEED, device == Device.TOUCH ? Browser.PHONE : Browser.WIDE)) {
      Browser browser = page.browser;
      browser.dark(device == Device.KEYBOARD);
      page.createService(5);
      browser.awaitText(SENTENCE, "Healthy. m1 is the leader.");

      crash(browser, device, "m2");
      browser.awaitText(SENTENCE, "Tasks are missing: web runs 4 of 5.");
      crash(browser, device, "m3");

      browser.awaitText(SENTENCE, "No quorum: 1 of 3 managers is up, 2 are needed.");
      browser.awaitText(SENTENCE, "m1 does not know yet");
      assertEquals("Quorum: 1 present, 2 needed", browser.text(".seats p"));
      assertEquals(
          true,
          browser.eval(
              "scrollY === 0 && document.documentElement.scrollWidth <= visualViewport.width &&"
                  + " visualViewport.scale === 1"));
      page.pass(1, 40);
      activate(browser, device, "[data-panel=terminal]");
      activate(browser, device, "#docker-line");
      browser.type("docker service create --name late nginx");
      browser.press("Enter");
      browser.await("page.post('skip?for=10s').then(() => !page.terminal.busy)");
      browser.awaitText("#output .error", "The swarm does not have a leader");
      assertEquals(true, browser.eval("output.scrollWidth <= output.clientWidth"));
      browser.awaitText(".stage-services", "3/5 running (last known: 5)");
      // The drawing may still be playing the last skip.
      page.pass(1, 1);
      assertEquals(actual(page.world), drawn(browser, 0));
      activate(browser, device, "[data-node=m1]");
      assertEquals(List.of(), browser.accessibilityFindings());
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void backBranchAndCompareAgreeWithTheEngine() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.PROJECTOR)) {
      Browser browser = page.browser;
      page.createService(5);
      page.pass(1, 25);
      List<String> before = actual(page.world);
      page.post("/step", "{crash: m1}");
      page.pass(1, 20);

      browser.drag(".timeline-track", -100);
      browser.awaitText(".time-note", "in the past");
      assertEquals(before, drawn(browser, 0));
      page.choose("w1", "Crash");
      browser.awaitText("#log", "w1 loses power");
      page.pass(2, 100);
      browser.clickText("Compare with Main");
      browser.await("page.player.otherStage.frame?.t === page.player.time");

      assertEquals(actual(page.branch(2)), drawn(browser, 0));
      assertEquals(actual(page.world), drawn(browser, 1));
      assertNotEquals(drawn(browser, 0), drawn(browser, 1));
      assertEquals(List.of(), browser.accessibilityFindings());
      browser.clickText("Close branch");
      browser.await("!document.querySelector('#branches button')");
      assertEquals(actual(page.world), drawn(browser, 0));
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void nextShowsCandidacyVoteAndLeaderInTurn() throws Exception {
    try (var page = new ServedPage("managers: 3", SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      page.choose("m1", "Crash");
      browser.awaitText(SENTENCE, "no leader is elected yet");
      page.pass(1, 5);
      assertEquals(2L, browser.eval("document.querySelectorAll('.countdown').length"));

      var seen = new ArrayList<String>();
      while (seen.size() < 10 && !seen.toString().contains("becomes leader")) {
        browser.eval("window.latest = page.player.recording.lineAt(page.player.time)");
        browser.press(".");
        browser.await("page.player.recording.lineAt(page.player.time) !== latest");
        seen.add(browser.text(".player-latest"));
      }

      assertTrue(
          seen.toString().matches(".*starts an election.*votes for.*becomes leader.*"),
          seen.toString());
      browser.press(",");
      browser.awaitText(".message.vote.reply", "yes");
    }
  }

  @Test
  void halfRuleShowsTwoLeaders() throws Exception {
    try (var page = new ServedPage("managers: 4, quorum-rule: half", SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      assertEquals("Quorum: 4 present, 2 needed", browser.text(".seats p"));

      page.choose("m1", "Partition");
      browser.click("[data-node=m2]");
      browser.clickText("Cut off m1 and m2");
      browser.await("document.querySelectorAll('.link.cut').length === 4");
      page.pass(1, 60);

      browser.awaitText(SENTENCE, "Split brain");
      assertEquals(0L, browser.eval("document.querySelectorAll('.highlighted').length"));
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void menusActAndThePageExplainsWhatItCannotDo() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      page.createService(2);
      browser.click("[data-task='web.1']");
      browser.clickText("Why?");
      browser.awaitText("#output .docker-output", "web.1");
      browser.click("[data-task='web.1']");
      browser.clickText("Kill");
      browser.awaitText(SENTENCE, "web runs 1 of 2");
      browser.click("[data-link='m1 m2']");
      browser.clickText("Slow down");
      browser.awaitText("#output", "fault delay m1 --to m2 --by 800ms");
      browser.click(".link.slow");
      browser.clickText("Heal");
      browser.await("!document.querySelector('.link.slow')");
      page.choose("w1", "Drain");
      browser.awaitText("#output", "Time is paused");
      browser.await("page.post('skip?for=1s').then(() => !page.terminal.busy)");
      browser.awaitText("[data-node=w1]", "drain");
      page.choose("m3", "Time out now");
      browser.awaitText("[data-node=m3]", "candidate");
      browser.eval("page.step('{heal: all}')");
      browser.awaitText("#notice", "no effect");
      browser.eval("page.run('docker', 'm1', '\"<img src=x>\"')");
      assertEquals(0L, browser.eval("document.images.length"));
      assertEquals(List.of(), browser.problems());

      page.stopServer();

      browser.awaitText("#alert", "This is the last known state.");
    }
  }

  @Test
  void stageFollowsAForcedNewClusterAndASwarmThatEnds() throws Exception {
    try (var page = new ServedPage("managers: 1", SEED, Browser.WIDE)) {
      page.createService(2);
      page.post("/docker", "swarm init --force-new-cluster");
      page.pass(1, 40);
      assertEquals(actual(page.world), drawn(page.browser, 0));

      page.post("/docker", "swarm leave --force");
      page.pass(1, 20);
      page.browser.awaitText(SENTENCE, "No swarm yet.");

      page.post("/docker", "swarm init");
      page.pass(1, 20);
      page.browser.awaitText(SENTENCE, "Healthy.");
      assertEquals("", page.browser.text(".stage-services"));
      assertEquals(List.of(), page.browser.problems());
    }
  }

  private static void crash(Browser browser, Device device, String node) {
    activate(browser, device, "[data-node=" + node + "]");
    browser.awaitText("[role=menuitem]:first-child", "Crash");
    activate(browser, device, "[role=menuitem]");
  }

  private static void activate(Browser browser, Device device, String selector) {
    switch (device) {
      case MOUSE -> browser.click(selector);
      case TOUCH -> browser.tap(selector);
      case KEYBOARD -> {
        for (int tabs = 0;
            browser.eval("document.activeElement.matches('" + selector + "')").equals(false);
            tabs++) {
          assertTrue(tabs < 100, "Tab does not reach " + selector);
          browser.press("Tab");
        }
        browser.press("Enter");
      }
    }
  }

  /** Returns each node's name, Raft role, term and running tasks in the engine. */
  private static List<String> actual(SessionWorld world) {
    return world.live().enter(WorldStage::nodes).join().stream()
        .map(node ->
            "%s %s %s %s"
                .formatted(node.name(), node.role(), node.term(), String.join(",", node.running())))
        .toList();
  }

  /** Returns the same from the elements of the first or second stage. */
  private static Object drawn(Browser browser, int stage) {
    return browser.eval(
        """
        [...document.querySelectorAll(".stage")[%s].querySelectorAll("[data-node]")].map(button => {
          const role = button.textContent.match(/leader|follower|(pre-)?candidate/)?.[0] ?? "";
          const term = role ? button.parentNode.textContent.match(/term ([0-9]+)/)[1] : 0;
          const tasks = [...button.parentNode.querySelectorAll(".running, .obsolete")];
          return [button.dataset.node, role, term, tasks.map(task => task.dataset.task)].join(" ");
        })\
        """
            .formatted(stage));
  }

  @Test
  void oneClickCrashesAWorkerOfBothOrchestrators() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.PROJECTOR)) {
      Browser browser = page.browser;
      page.createService(5);
      page.pass(1, 10);

      browser.click("#view");
      browser.click("#kubernetes");
      browser.await("page.player.otherStage?.frame?.t === page.player.time");
      page.choose("w1", "Crash");
      browser.awaitText("#log", "w1 loses power");
      page.pass(1, 70);
      browser.await("page.player.otherStage.frame?.t === page.player.time");

      assertEquals(
          List.of(false, true),
          browser.eval(
              "[...document.querySelectorAll('.stage-sentence')].map(one =>"
                  + " one.textContent.includes('web runs 4 of 5'))"));
      assertTrue(
          page.world.live().twin().orElseThrow().comparison().get().spans().stream()
              .anyMatch(span ->
                  span.value().subject().equals("node/w1")
                      && span.value().phase() == KubernetesPhase.NOT_READY));
      assertEquals(List.of(), browser.accessibilityFindings());
      assertEquals(List.of(), browser.problems());
    }
  }
}
