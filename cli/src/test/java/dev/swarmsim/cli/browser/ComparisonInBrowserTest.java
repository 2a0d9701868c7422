package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The split view and the page of {@code compare -o}. {@code -Dswarmsim.screenshots=DIR} saves
 * pictures of both.
 */
@Tag("slow")
class ComparisonInBrowserTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final Browser.Screen LAPTOP = new Browser.Screen(1440, 900, false);

  /** Checks the page on a laptop and a phone, in both themes. */
  private static void looksRight(Browser browser, String name) {
    for (Browser.Screen screen : List.of(Browser.PHONE, LAPTOP)) {
      browser.resize(screen);
      for (boolean dark : List.of(true, false)) {
        browser.dark(dark);
        browser.await("document.documentElement.scrollWidth <= " + screen.width());
        browser.await(
            "document.getAnimations().every(one => one.playState !== 'running' ||"
                + " one.effect.getTiming().iterations === Infinity)");
        browser.eval("document.querySelector('.figures').scrollIntoView({block: 'nearest'})");
        String file = "%s-%s-%s.png".formatted(name, screen.width(), dark ? "dark" : "light");
        Optional.ofNullable(System.getProperty("swarmsim.screenshots"))
            .ifPresent(directory -> browser.screenshot(Path.of(directory, file)));
        assertEquals(List.of(), browser.accessibilityFindings(), file);
      }
    }
    assertEquals(List.of(), browser.problems());
  }

  @Test
  void twinThatCatchesUpSaysSoAndHasNoFiguresUntilThen() throws Exception {
    try (var page = new ServedPage("managers: 3, workers: 2", SEED, LAPTOP)) {
      Browser browser = page.browser;
      page.post("/docker", "service create -d --name web --replicas 5 -p 80:80 nginx");
      page.pass(1, 20);
      page.post("/step", "{crash: [m1, m3]}");
      page.pass(1, 600);
      browser.eval(
          """
          void (window.behind = []), page.player.onFrame(() => {
            const figures = document.querySelector('.figures');
            if (figures.querySelector('progress')) behind.push(figures.querySelector('table').hidden);
          })\
          """);

      browser.click("#view");
      browser.click("#kubernetes");
      browser.awaitText(".figures", "Kubernetes is catching up: ");
      browser.awaitText(".figures", "cannot change its routes without a quorum");

      assertEquals(true, browser.eval("behind.length > 0 && behind.every(hidden => hidden)"));
      String figures = browser.text(".figures");
      assertTrue(figures.matches("(?s).*Without writes\\s*10 min\\s*so far\\s*10 min.*"), figures);
      assertTrue(
          browser
              .eval("document.getElementById('log').textContent")
              .toString()
              .contains("Kubernetes: The quorum is lost"));
      looksRight(browser, "split");
    }
  }

  @Test
  void sharedPageAnswersAndPlaysBothToTheEnd(@TempDir Path directory) throws IOException {
    Path scenario =
        Files.writeString(
            directory.resolve("s.yaml"),
            Files.readString(Path.of("../scenarios/visitors-lose-a-worker.yaml"))
                .replace("A worker loses", "A <b>worker</b> loses"));
    Path file = directory.resolve("both.html");
    var written =
        new TestTerminal(new WorldSimulator())
            .type("compare", scenario.toString(), "-o", file.toString());
    assertEquals(0, written.exitCode(), written.err());

    try (Browser browser = Browser.open(file.toUri().toString(), LAPTOP)) {
      browser.awaitText("#answer .figures", "giving w1 time to return");
      browser.awaitText("#player", "web runs 4 of 6");
      assertTrue(browser.text("#basis").contains("A <b>worker</b> loses"));
      looksRight(browser, "compare-page");

      browser.click("#happened tbody tr:last-child button");

      browser.await("document.querySelector('[data-branch^=\"Swarm, whose run ended\"]') !== null");
      assertFalse(browser.text("#player").contains("web runs 4 of 6"));
    }
  }
}
