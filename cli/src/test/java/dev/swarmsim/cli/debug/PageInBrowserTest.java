package dev.swarmsim.cli.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.browser.Browser;
import dev.swarmsim.cli.command.WorldSimulator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the report page in Chromium. Skipped if there is none. */
@Tag("slow")
class PageInBrowserTest {
  @Test
  void pageDrawsTheRequestedTime(@TempDir Path dir) throws Exception {
    Path page = dir.resolve("run.html");
    new TestTerminal(new WorldSimulator())
        .type("report", "../scenarios/quorum-loss.yaml", "-o", page.toString());

    try (Browser browser =
        Browser.open(page.toUri() + "#t=125&letters=1&pick=fault:1", Browser.WIDE)) {
      browser.awaitText(".stage-sentence", "No quorum: 1 of 3 managers is up");
      browser.awaitText(".lane-details", "Targets: m1, m3");
      browser.awaitText(".lane-hint", "messages");
      browser.click("[data-pick^='task:'].lane-running");
      browser.awaitText(".lane-details", "assigned to w");
      browser.click("rect[data-pick='command:1']");
      browser.awaitText(".lane-details .headings", "DESIRED STATE");
      browser.press("m");
      // Without messages the lanes are closer together, from the next frame on.
      browser.eval("new Promise(drawn => requestAnimationFrame(() => drawn(true)))");
      browser.click("[data-pick^='member:m2'].lane-candidate");
      browser.awaitText(".lane-causes", "without a message from m1");
      browser.awaitText(".lane-details", "does not reply");
      assertEquals(List.of(), browser.accessibilityFindings());

      browser.press("c");
      browser.awaitText(".lane-hint", "1:2");
      browser.press("0");
      browser.awaitText(".lane-hint", "0:00.000 to 5:");
      browser.drag(".lane-overview", 100);
      // From the middle of five minutes, 100 pixels are about 45 s.
      browser.await("/^2:.* to 2:/.test(document.querySelector('.lane-hint').textContent)");
      browser.press("Escape");
      browser.await("document.querySelector('.lane-details').hidden");
      browser.click(".lane-log input");
      browser.type("does not have a leader");
      browser.await("document.querySelectorAll('.lane-log li').length === 1");
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void compressedReportWithClientsWorksOnAPhone(@TempDir Path dir) throws Exception {
    Path file =
        Files.writeString(
            dir.resolve("clients.yaml"),
            """
            scenario: 1
            name: clients
            cluster: {managers: 5}
            network: {wire: direct}
            workload: {from: 5s, to: 65s, clients: 2, ops: [put], keys: 2, rate: 4/s}
            steps:
              - {at: 30s, crash: leader, for: 30s}
            ends: 4m
            """);
    Path page = dir.resolve("run.html");
    new TestTerminal(new WorldSimulator()).type("report", file.toString(), "-o", page.toString());

    try (Browser browser = Browser.open(page.toUri() + "#pick=operation:0", Browser.PHONE)) {
      browser.dark(true);
      browser.awaitText(".lane-details", "client ");
      browser.awaitText(".lanes text", "client 2");

      assertEquals(true, browser.eval("document.getElementById('data').textContent[0] === '\"'"));
      assertEquals(true, browser.eval("document.documentElement.scrollWidth <= 390"));
      assertEquals(List.of(), browser.accessibilityFindings());
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void pageShowsWhatLedToTheFailure(@TempDir Path dir) throws Exception {
    Path file =
        Files.writeString(
            dir.resolve("late.yaml"),
            """
            scenario: 1
            name: late-election
            cluster: {managers: 3}
            network: {wire: direct}
            steps:
              - {at: 20s, id: loss, crash: leader}
            expect:
              eventually: [{after: loss, within: 10s, that: leader exists}]
            ends: 40s
            """);
    Path page = dir.resolve("run.html");
    new TestTerminal(new WorldSimulator())
        .type("cause", file.toString(), "--rolls", "2", "--points", "2", "--html", page.toString());

    String seen = seen(page.toUri() + "#pick=failure:0");

    assertTrue(seen.contains("still waits for a leader"), "what the failure comes from");
    assertTrue(seen.contains(" without a message from m1"), "why");
    assertTrue(seen.contains("the last message: m1"), "and since when");
    assertTrue(seen.contains("class=\"lane-cause\""), "on the lanes too");
    assertTrue(seen.contains("inevitable from here on"), "from when on nothing could have helped");
  }

  @Test
  void reportOpensAtTheLossOfQuorumAndShowsAnElection(@TempDir Path directory) {
    Path page = directory.resolve("run.html");
    new TestTerminal(new WorldSimulator())
        .type("report", "../scenarios/quorum-loss.yaml", "-o", page.toString());

    try (Browser browser = Browser.open(page.toUri().toString(), Browser.WIDE)) {
      browser.awaitText(".stage-sentence", "No quorum");
      assertEquals(List.of(), browser.accessibilityFindings());
      browser.press("End");
      browser.await("document.querySelector('.task.running')");

      browser.eval(
          """
          window.seen = new Set();
          new MutationObserver(() => document.querySelectorAll(".message.vote")
              .forEach(dot => seen.add(dot.textContent)))
            .observe(document.querySelector(".stage"), {subtree: true, childList: true})\
          """);
      browser.clickText("Show an election");

      browser.await("seen.has('vote?') && seen.has('yes')");
      browser.awaitText(".stage-sentence", "is the leader");
      assertEquals(List.of(), browser.problems());
    }
  }

  private static String seen(String address) {
    try (Browser browser = Browser.open(address, Browser.WIDE)) {
      browser.await("document.documentElement.dataset.drawn");
      assertEquals(List.of(), browser.problems());
      browser.eval("document.querySelectorAll('script').forEach(script => script.remove())");
      return (String) browser.eval("document.documentElement.outerHTML");
    }
  }
}
