package dev.swarmsim.cli.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.browser.Browser;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The text and the page of {@code check}, for one replica with a budget and without a probe. */
@Tag("slow")
class CheckReportTest {
  private static final List<String> IDS =
      List.of(
          "drain-blocked:default/storefront",
          "single-replica:default/storefront",
          "no-health-check:default/storefront");

  @TempDir private Path directory;

  private String check(String... options) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("<marquee>.yaml"),
            Files.readString(Path.of("../docs/examples/shop-manifests.yaml"))
                .replaceAll(" *(readinessProbe|httpGet):.*\n", ""));
    return new TestTerminal(new WorldSimulator())
        .type(
            Stream.concat(Stream.of("check", "-f", file.toString()), Stream.of(options))
                .toArray(String[]::new))
        .out();
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(MatchResult::group).toList();
  }

  @Test
  void textHasEachFixAndTheWayToARunOnce() throws IOException {
    String text = check("--all");

    assertEquals(IDS, matches("(?m)^\\S+(?= \\((high|medium|low)\\))", text));
    assertEquals(
        List.of("replicas: 2", "readinessProbe", "--show-run"),
        matches("replicas.? 2|readinessProbe|--show-run|\\bIt ", text));
  }

  @Test
  void eachDrawingOpensAtTheDamageOfItsFinding() throws IOException {
    Path page = directory.resolve("check.html");
    check("-o", page.toString());

    try (Browser browser = Browser.open(page.toUri().toString(), Browser.PHONE)) {
      assertEquals(
          IDS, browser.eval("[...document.querySelectorAll('.finding')].map(one => one.id)"));
      browser.awaitText(".high .stage.tone-bad", "the drain never finishes");
      browser.await("document.querySelector('.high .tile.tone-tight .square')");
      browser.clickText("medium: single-replica");
      browser.awaitText(".medium [data-workload].tone-bad", "0/1");
      browser.click(".low > summary");
      browser.awaitText(".low .stage.tone-bad", "still gets requests");

      assertFalse(browser.text("main").contains("Healthy"));
      assertEquals(
          true,
          browser.eval(
              "!document.querySelector('marquee, .high .timeline .tone-good') &&"
                  + " document.documentElement.scrollWidth <= 390"));
      for (boolean dark : List.of(true, false)) {
        browser.dark(dark);
        assertEquals(List.of(), browser.accessibilityFindings());
      }
      browser.eval("navigator.clipboard.writeText = async text => { window.copied = text; }; 0");
      browser.clickText("Copy diff");
      browser.await("window.copied?.endsWith(' spec:\\n-  replicas: 1\\n+  replicas: 2\\n')");
      browser.clickText("Copy without signs");
      browser.await("/^#.*\\nspec:\\n  replicas: 2\\n$/.test(copied)");
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void eachFindingOfTheExampleShopHasAFixAndShowsOnlyItsOwnWorkload() {
    Path page = directory.resolve("check.html");
    new TestTerminal(new WorldSimulator())
        .type("check", "../docs/examples/shop.cluster", "-o", page.toString());

    try (Browser browser = Browser.open(page.toUri().toString(), Browser.WIDE)) {
      browser.awaitText("h1 + small", "shop.cluster. Simulated on the cluster as imported at");
      browser.clickText("medium: single-place");
      browser.awaitText(".medium [data-workload].tone-bad", "0/2");

      assertEquals(
          List.of("shop/payments", "shop/search"),
          browser.eval(
              "[...document.querySelectorAll('tr[data-workload]')].map(row =>"
                  + " row.dataset.workload)"));
      assertEquals(
          5,
          matches(
                  "The fix below worked",
                  (String) browser.eval("document.querySelector('main').textContent"))
              .size());
      assertEquals(5L, browser.eval("document.querySelectorAll('.finding').length"));
    }
  }

  @Test
  void findingWithoutEvidenceSaysItsSentenceOnce() {
    Path page = directory.resolve("check.html");
    new TestTerminal(new WorldSimulator())
        .type(
            "check",
            "src/test/resources/ailing.cluster",
            "--only",
            "never-finishes:default/web",
            "-o",
            page.toString());

    try (Browser browser = Browser.open(page.toUri().toString(), Browser.WIDE)) {
      browser.awaitText("[data-workload]", "web");

      assertEquals(1, matches("the drain hangs", browser.text(".finding")).size());
      assertEquals(1L, browser.eval("document.querySelectorAll('tr[data-workload]').length"));
    }
  }

  @Test
  void pageOfASwarmHasEveryFindingAndItsDiff() {
    Path page = directory.resolve("check.html");
    new TestTerminal(new WorldSimulator())
        .type("check", "../docs/examples/shop.swarm", "-o", page.toString());

    try (Browser browser = Browser.open(page.toUri().toString(), Browser.WIDE)) {
      browser.awaitText("[data-workload=shop_db].tone-bad", "allows only worker-7, which is lost");

      assertEquals(
          8L, browser.eval("document.querySelectorAll('.finding:has(.run):has(.patch)').length"));
      assertEquals(List.of(), browser.accessibilityFindings());
      assertEquals(List.of(), browser.problems());
    }
  }
}
