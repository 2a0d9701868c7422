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
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The view of a large cluster. */
@Tag("slow")
class DashboardTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final String ZONED = "managers: 3, workers: {count: 18, zones: [a, b, c]}";
  private static final String IN_B =
      "affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100,"
          + " preference: {matchExpressions: [{key: zone, operator: In, values: [b]}]}}]}},";
  private static final String ROWS =
      "[...document.querySelectorAll('[data-workload]')].map(row => row.dataset.workload)";
  private static final String HEADLINE = ".stage-sentence";

  static List<Browser.Screen> screens() {
    return List.of(new Browser.Screen(1440, 900, false), Browser.PHONE);
  }

  /** Opens 18 workers with nine workloads of six pods, and further ones. */
  private static ServedPage shop(Browser.Screen screen, String more) throws Exception {
    var page = new ServedPage("orchestrator: kubernetes, " + ZONED, SEED, screen);
    page.apply(
        IntStream.range(0, 9)
                .mapToObj(
                    i -> ServedPage.workload("Deployment", "team-" + i / 3, "app-" + i % 3, 6, ""))
                .collect(Collectors.joining())
            + more);
    page.pass(1, 60);
    page.browser.awaitText(HEADLINE, "Every workload has enough ready pods.");
    return page;
  }

  private static void chooseForZone(ServedPage page, String item) {
    page.browser.click("[data-zone=b]");
    page.browser.clickText(item);
  }

  @ParameterizedTest
  @MethodSource("screens")
  void lostZoneSaysWhatIsDownAndWhenItReturns(Browser.Screen screen) throws Exception {
    try (var page = shop(screen, ServedPage.workload("Deployment", "zoo", "ledger", 1, IN_B))) {
      Browser browser = page.browser;
      chooseForZone(page, "Crash");
      browser.awaitText(
          HEADLINE, "Zone b has no power: 1 workload is down, and 9 have too few pods.");
      page.pass(1, 130);
      browser.awaitText(HEADLINE, "A replacement starts in about");

      assertTrue(browser.text(HEADLINE).contains("zoo/ledger is down: its only pod was on node w"));
      assertEquals("zoo/ledger", browser.eval(ROWS + "[0]"));
      assertEquals(
          true,
          browser.eval(
              "logs.hidden && invitation.hidden && document.documentElement.scrollWidth <= "
                  + screen.width()));
      browser.click("[data-workload]");
      browser.click(".workload-panel summary");
      browser.awaitText(".workload-panel pre", "evicted at about");
      for (boolean dark : List.of(true, false)) {
        browser.dark(dark);
        assertEquals(List.of(), browser.accessibilityFindings());
      }

      MatchResult clock =
          Pattern.compile("at (\\d+):(\\d+)")
              .matcher(browser.text("[data-workload]"))
              .results()
              .findFirst()
              .orElseThrow();
      long promised = Long.parseLong(clock.group(1)) * 60 + Long.parseLong(clock.group(2));
      page.pass(1, promised - 2 - TimeUnit.NANOSECONDS.toSeconds(page.world.live().nowNanos()));
      assertTrue(browser.text(HEADLINE).contains("in less than a minute"));
      page.pass(1, 15);
      browser.awaitText(".workload-panel", "zoo/ledger has 1 of 1 pod ready.");
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void podsThatWillNotReturnGetNoTime() throws Exception {
    try (var page =
        shop(
            Browser.WIDE,
            ServedPage.workload("StatefulSet", "a", "db", 1, IN_B)
                + ServedPage.workload(
                    "Deployment", "a", "patient", 1, IN_B + "tolerations: [{operator: Exists}],")
                + ServedPage.workload("Deployment", "a", "tied", 1, "nodeSelector: {zone: b},"))) {
      page.post("/step", "{crash: label zone=b}");
      page.pass(1, 2);
      page.browser.awaitText("[data-workload='a/tied']", "no node fits");
      page.browser.click("[data-workload='a/tied']");
      page.browser.click(".workload-panel summary");
      page.browser.awaitText(".workload-panel pre", "waiting does not help");
      for (long seconds : List.of(130L, 330L)) {
        page.pass(1, seconds);
        page.browser.awaitText("[data-workload='a/db']", "waits for its node");
        page.browser.awaitText("[data-workload='a/patient']", "waits for its node");
        page.browser.awaitText(".workload-panel p", "nodeSelector zone=b allows only");
      }
      page.browser.awaitText("[data-workload='a/tied']", "needs a node");
      page.browser.awaitText(".unplaced", "1 pod without a node");

      page.post("/step", "{crash: [cp1, cp2]}");
      page.pass(1, 1);
      page.browser.awaitText(HEADLINE, "No quorum");
      page.browser.awaitText("[data-workload='a/tied']", "not replaced");
    }
  }

  @Test
  void podOfACustomResourceIsStillMissedAfterItsEviction() throws Exception {
    try (var page =
        shop(
            Browser.WIDE,
            """
            ---
            apiVersion: v1
            kind: Pod
            metadata:
              name: pg-1
              ownerReferences: [{apiVersion: example.com/v1, kind: Database, name: pg, uid: a, controller: true}]
            spec: {nodeName: w2, containers: [{name: a, image: nginx}]}
            """)) {
      page.post("/step", "{crash: w2}");
      page.pass(1, 420);
      page.browser.awaitText(HEADLINE, "Node w2 has no power: 1 workload is down.");

      assertTrue(
          page.browser.text(HEADLINE).endsWith("depends on a controller that does not run here."));
      assertTrue(page.browser.text(".timeline-band:nth-child(2)").endsWith("some missing"));
    }
  }

  @Test
  void mostlyLostZonePromisesNoEviction() throws Exception {
    try (var page = shop(Browser.WIDE, "")) {
      page.post("/step", "{crash: [w2, w5, w8, w11, w14]}");
      page.pass(1, 130);
      page.browser.awaitText(HEADLINE, "5 nodes have no power");
      page.browser.awaitText(".table-room", "waits for its node");

      assertFalse(page.browser.text(".table-room").contains("new pod later"));
    }
  }

  @Test
  void keyboardFiltersSelectsAndDrainsAZone() throws Exception {
    try (var page = shop(Browser.WIDE, "")) {
      Browser browser = page.browser;
      browser.eval("document.querySelector('[data-node=cp3]').focus()");
      Stream.of("Tab", "Enter", "End", "Enter").forEach(browser::press);
      page.passUntil("document.querySelector('.last-command').textContent.includes('has exited')");
      page.pass(1, 30);
      browser.awaitText(HEADLINE, "Zone a is closed to new pods.");
      assertEquals(
          0L, browser.eval("document.querySelectorAll('[data-zone=a] + * .square').length"));
      browser.press("Tab");
      browser.type(" APP-1 ");
      assertEquals(List.of("team-0/app-1", "team-1/app-1", "team-2/app-1"), browser.eval(ROWS));
      Stream.of("ArrowDown", "ArrowDown", "Enter").forEach(browser::press);
      browser.awaitText(".workload-panel", "team-1/app-1 has 6 of 6 pods ready.");
      browser.awaitText(".workload-panel p", "Its ready pods run on ");
      assertEquals("", browser.eval("document.querySelector('.workload-panel pre').textContent"));
      assertEquals(
          6L, browser.eval("document.querySelectorAll('.tile .square:not(.dimmed)').length"));
      Stream.of("Tab", "Tab", "Tab", "Enter").forEach(browser::press);
      browser.awaitText(".stage-menu", "STATUS: Running");
      Stream.of("Escape", "Escape").forEach(browser::press);
      assertEquals("team-1/app-1", browser.eval("document.activeElement.textContent"));
      browser.eval("document.querySelector('.filters select').focus()");
      browser.press("End");
      assertEquals(List.of("team-2/app-1"), browser.eval(ROWS));
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void swarmHasStacksAndKeepsMarkupAsText() throws Exception {
    try (var page = new ServedPage(ZONED, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      String markup = "<marquee>\"x";
      page.post("/docker", "node update --label-add 'zone=" + markup + "' w1");
      page.post(
          "/docker",
          "service create -d --name db --reserve-cpu 1 --constraint node.hostname==w1 -l"
              + " 'com.docker.stack.namespace="
              + markup
              + "' nginx");
      page.createService(40);
      browser.awaitText(".filters select", "All stacks" + markup);
      browser.await(
          "document.querySelector('[data-node=w1] + .gauges [title=\"1 of 4 CPUs requested\"]')");
      browser.clickText("Zone <marquee>");
      browser.clickText("Crash");
      browser.awaitText(HEADLINE, "Zone " + markup + " has no power: 1 service is down");
      page.pass(1, 2);
      browser.awaitText("[data-workload=db]", "no node fits");
      browser.awaitText(HEADLINE, "--constraint node.hostname==w1 allows only w1, which is lost");

      chooseForZone(page, "Drain");
      page.passUntil("!document.querySelector('[data-zone=b] + * .square')");
      page.pass(1, 60);
      browser.awaitText("[data-workload=db]", "without a node: --constraint node.hostname==w1");
      browser.awaitText("[data-workload=web]", "40/40");

      assertEquals(true, browser.eval("!document.querySelector('marquee')"));
      assertEquals(List.of(), browser.accessibilityFindings());
      browser.click("#view");
      browser.clickText("Dashboard");
      browser.await("document.querySelector('.machine') && !document.querySelector('.tile')");
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void reportOfARunHasTheDashboardWithHistories(@TempDir Path directory) throws IOException {
    Path scenario =
        Files.writeString(
            directory.resolve("s.yaml"),
            "{scenario: 1, name: s, ends: 2m, cluster: {%s}, steps: [{at: 10s, on: m1, docker: service create -d --name web --replicas 42 nginx}, {at: 1m, crash: label zone=b}]}"
                .formatted(ZONED));
    Path report = directory.resolve("run.html");
    new TestTerminal(new WorldSimulator())
        .type("report", scenario.toString(), "-o", report.toString());

    try (Browser browser = Browser.open(report.toUri().toString(), Browser.WIDE)) {
      browser.awaitText(HEADLINE, "Zone b has no power: 1 service has too few tasks.");
      browser.click("[data-workload=web]");
      browser.click(".workload-panel summary");
      browser.awaitText(".workload-panel pre", "assigned to w");
      assertEquals(List.of(), browser.accessibilityFindings());
      assertEquals(List.of(), browser.problems());
    }
  }
}
