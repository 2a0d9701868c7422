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

    String seen = seen(page.toUri() + "#t=125&letters=1&pick=band:0");

    assertTrue(seen.contains("data-drawn=\"yes\""), "the script came to its end");
    assertTrue(seen.contains("No quorum: 1 of 3 managers is up"), "the sentence");
    assertTrue(seen.contains("meant m1, m3") || seen.contains("meant m"), "what was picked");
    assertTrue(seen.contains("data-i=\"letter:"), "messages as arrows");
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
    assertTrue(seen.contains(" without a word from m1"), "why");
    assertTrue(seen.contains("the last that it heard: m1"), "and since when");
    assertTrue(seen.contains("class=\"cause\""), "on the lanes too");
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
            .observe(document.querySelector(".ring"), {subtree: true, childList: true})\
          """);
      browser.clickText("Show an election");

      browser.await("seen.has('vote?') && seen.has('yes')");
      browser.awaitText(".stage-sentence", "is the leader");
      assertEquals(List.of(), browser.problems());
    }
  }

  private static String seen(String address) {
    try (Browser browser = Browser.open(address, Browser.WIDE)) {
      assertEquals(List.of(), browser.problems());
      browser.eval("document.querySelectorAll('script').forEach(script => script.remove())");
      return (String) browser.eval("document.documentElement.outerHTML");
    }
  }
}
