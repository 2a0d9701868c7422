package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The pages take their words, commands and menus from the table of orchestrators. {@code
 * -Dswarmsim.screenshots=DIR} saves a picture of each.
 */
@Tag("slow")
class OrchestratorTableTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final String SENTENCE = ".stage-sentence";

  private static void picture(Browser browser, String name) {
    Optional.ofNullable(System.getProperty("swarmsim.screenshots"))
        .ifPresent(directory -> {
          // Cards glide to their places.
          browser.await(
              "document.getAnimations().every(one => one.playState !== 'running' ||"
                  + " one.effect.getTiming().iterations === Infinity)");
          browser.screenshot(Path.of(directory, name + ".png"));
        });
  }

  /** Asserts that the texts and tooltips of some elements have no word of a known orchestrator. */
  private static void assertNeutral(Browser browser, String selector) {
    assertEquals(
        List.of(),
        browser.eval(
            """
            [...document.querySelectorAll('%s')]
              .flatMap(part => [part.innerText ?? part.textContent,
                ...[...part.querySelectorAll('*')].flatMap(one => [one.title, one.ariaLabel, one.ariaDescription, one.placeholder])])
              .flatMap(text => text?.match(/.*(swarm(?!sim)|docker|daemon|manager|worker|task|service|container|replicas|visitor|kube|etcd|\\bpod).*/gi) ?? [])\
            """
                .formatted(selector)));
  }

  @ParameterizedTest
  @CsvSource({
    "swarm, m2, m1 is the leader, docker service create, Demote, false",
    "kubernetes, cp2, cp1 is etcd's leader, kubectl create deployment, Kill the kubelet, true"
  })
  void livePageHasTheOrchestratorsOwnWordsAndItems(
      String orchestrator, String node, String leader, String command, String item, boolean fixed)
      throws Exception {
    String cluster = "orchestrator: %s, managers: 3, workers: 2".formatted(orchestrator);
    try (var page = new ServedPage(cluster, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      page.pass(1, 10);
      browser.awaitText(SENTENCE, leader);
      browser.clickText("Terminal");
      browser.clickText(command);
      browser.awaitText("#output", command);
      page.passUntil("document.querySelectorAll('.task.running').length === 5");
      browser.click("[data-node=" + node + "]");
      browser.awaitText(".stage-menu", item);
      picture(browser, "live-" + orchestrator);

      browser.press("Escape");
      browser.click("#more");
      assertEquals(fixed, !browser.text(".stage-menu").contains("Add a manager"));
      browser.clickText("Start over");
      assertEquals(orchestrator, browser.eval("document.querySelector('dialog select').value"));
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void headlineLeadsFromForbiddenToTheQuorum() throws Exception {
    String cluster = "orchestrator: kubernetes, static-pods: true, managers: 3, workers: 1";
    try (var page = new ServedPage(cluster, SEED, Browser.WIDE)) {
      page.pass(1, 10);
      for (String node : List.of("cp2", "cp3")) {
        page.choose(node, "Crash");
        page.browser.awaitText("[data-node=" + node + "]", "no power");
      }
      page.pass(1, 10);
      page.browser.awaitText(SENTENCE, "No quorum");
      assertFalse(page.browser.text(SENTENCE).contains("Forbidden"));

      page.pass(1, 120);
      page.browser.awaitText(SENTENCE, "so kubectl gets Forbidden");
      assertEquals(List.of(), page.browser.problems());
    }
  }

  @Test
  void livePageOfAnUnknownOrchestratorOffersOnlyFaults() throws Exception {
    try (var page = new ServedPage("managers: 3, workers: 1", SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      page.pass(1, 5);
      browser.eval(
          """
          (({recording}) => recording.append({end: recording.end, rows: [[recording.end, 'orchestrator', '', 'store']]}))(page.player)\
          """);
      page.choose("m2", "Crash");
      browser.awaitText("[data-node=m2]", "no power");
      page.pass(1, 5);
      browser.awaitText(SENTENCE, "Losing a member now would end the quorum.");
      browser.click("[data-node=m3]");
      browser.awaitText(".stage-menu", "Time out now");
      picture(browser, "live-unknown");

      assertNeutral(browser, ".stage-head, .timeline-labels, .stage-menu, #terminal, #invitation");
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void reportOfAnUnknownOrchestratorHasNeutralWords(@TempDir Path dir) throws Exception {
    Path scenario =
        Files.writeString(
            dir.resolve("store.yaml"),
            """
            scenario: 1
            name: store
            cluster: {managers: 3, workers: 1}
            steps: [{at: 10s, crash: m2}, {at: 20s, kill: m3}]
            ends: 45s
            """);
    Path file = dir.resolve("run.html");
    new TestTerminal(new WorldSimulator())
        .type("report", scenario.toString(), "-o", file.toString());
    String renamed =
        Files.readString(file)
            // The names of log entries and the effects of faults are part of the recording.
            .replace("\"managers: ", "\"members: ")
            .replace(" and 0 containers", "")
            .replace("\"orchestrator\",\"\",\"swarm\"", "\"orchestrator\",\"\",\"store\"");
    Files.writeString(file, renamed);

    try (Browser browser = Browser.open(file.toUri() + "#t=22&messages=1", Browser.PROJECTOR)) {
      browser.awaitText(SENTENCE, "No quorum: 1 of 3 members is up, 2 are needed.");
      browser.awaitText("[data-node=m3]", "killed");
      picture(browser, "report-unknown");
      assertTrue(browser.text(".lanes").contains("MEMBERS"));
      assertNeutral(browser, "#player, .lanes text, .lanes title");
      browser.click(".legend-button");
      browser.awaitText(".legend", "One circle for each member");
      picture(browser, "legend-unknown");
      assertNeutral(browser, ".legend");
      assertEquals(List.of(), browser.problems());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "quorum-loss, 125, 1 of 3 managers is up",
    "k8s-worker-lost, 150, Kubernetes waits for the node"
  })
  void reportHasTheOrchestratorsOwnWords(
      String scenario, int seconds, String sentence, @TempDir Path dir) {
    Path file = dir.resolve("run.html");
    new TestTerminal(new WorldSimulator())
        .type("report", "../scenarios/" + scenario + ".yaml", "-o", file.toString());

    try (Browser browser = Browser.open(file.toUri() + "#t=" + seconds, Browser.PROJECTOR)) {
      browser.awaitText(SENTENCE, sentence);
      picture(browser, "report-" + scenario);
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void splitViewNamesAFaultThatMissesOneSideInPlaceOfFigures() throws Exception {
    try (var page = new ServedPage("managers: 3, workers: 2", SEED, Browser.PROJECTOR)) {
      Browser browser = page.browser;
      page.createService(5);
      browser.click("#view");
      browser.click("#kubernetes");
      browser.await("page.player.otherStage?.frame?.t === page.player.time");
      page.choose("w1", "Crash");
      browser.awaitText("#log", "w1 loses power");
      page.pass(1, 5);
      browser.awaitText(".figures", "Short of replicas");

      browser.eval("page.step('{nfs: down}')");
      page.pass(1, 5);

      browser.awaitText(".figures", "No figures to compare: \"nfs down on all\" misses");
      picture(browser, "split-missed");
      assertEquals(true, browser.eval("document.querySelector('.figures table').hidden"));
      assertEquals(List.of(), browser.problems());
    }
  }
}
