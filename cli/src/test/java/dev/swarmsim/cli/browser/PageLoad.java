package dev.swarmsim.cli.browser;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Measures the live page's frame rate and idle cost; see {@code scripts/bench-page}. */
public final class PageLoad {
  private static final int BUSY_SECONDS = 15;
  private static final int IDLE_SECONDS = 60;

  private PageLoad() {}

  public static void main(String[] arguments) throws Exception {
    if (arguments.length > 0 && arguments[0].equals("kubernetes")) {
      lostZone();
      return;
    }
    int nodes = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 50;
    int tasks = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 1_000;
    int managers = nodes < 10 ? 3 : 5;
    try (var page =
        new ServedPage(
            "managers: " + managers + ", workers: " + (nodes - managers), 42, Browser.PROJECTOR)) {
      // The ingress network has room for about 200 tasks beside the nodes.
      int visited = Math.min(tasks / 5, 150);
      page.post(
          "/docker", "service create -d --name shop -p 80:80 --replicas " + visited + " nginx");
      page.createService(tasks - visited);
      page.pass(1, 600);
      page.browser.press("p");
      measure("heartbeats", () -> frames(page.browser));
      page.choose("m1", "Crash");
      measure("leader crash", () -> frames(page.browser));
      page.browser.eval(
          "page.run('docker', 'm2', 'service update -d --force --update-parallelism 50 web')");
      measure("rolling update", () -> frames(page.browser));
      page.pass(1, 600);
      page.browser.await("page.player.idle && !page.player.playing");
      page.browser.call("Network.disable", Map.of());
      measure(
          "idle",
          () ->
              page.browser.eval(
                  "new Promise(done => setTimeout(done, "
                      + IDLE_SECONDS * 1_000
                      + ", 'no animation'))"));
    }
  }

  /** Loses a third of 100 nodes and 3,000 pods, which belong to 300 deployments. */
  private static void lostZone() throws Exception {
    try (var page =
        new ServedPage(
            "orchestrator: kubernetes, managers: 3, workers: {count: 100, zones: [a, b, c]}",
            42,
            Browser.PROJECTOR)) {
      page.apply(
          IntStream.range(0, 300)
              .mapToObj(
                  i -> ServedPage.workload("Deployment", "team-" + i / 10, "app-" + i, 10, ""))
              .collect(Collectors.joining()));
      page.pass(1, 300);
      page.browser.awaitText(".stage-sentence", "3000 pods");
      page.browser.press("p");
      measure("heartbeats", () -> frames(page.browser));
      page.browser.click("[data-zone=b]");
      page.browser.clickText("Crash");
      measure("lost zone", () -> frames(page.browser));
      page.passUntil("document.querySelector('.tile .is-ending')");
      measure("replacement", () -> frames(page.browser));
      page.browser.eval(
          """
          const filter = document.querySelector(".filters input");
          setInterval(() => {
            filter.value = "team-12".slice(0, (filter.value.length + 1) % 8);
            filter.dispatchEvent(new Event("input"));
          }, 200)
          """);
      measure("typing", () -> frames(page.browser));
    }
  }

  private static Object frames(Browser browser) {
    return browser.eval(
        """
        new Promise(done => {
          const seconds = %s;
          let frames = 0;
          const count = () => { frames++; next = requestAnimationFrame(count); };
          let next = requestAnimationFrame(count);
          setTimeout(() => {
            cancelAnimationFrame(next);
            done(Math.round(frames / seconds) + " frames/s");
          }, seconds * 1000);
        })\
        """
            .formatted(BUSY_SECONDS));
  }

  private static void measure(String name, Supplier<Object> phase) {
    Duration browser = Chromium.shared().processorTime();
    Duration server = serverTime();
    long start = System.nanoTime();
    Object result = phase.get();
    double percent = 100.0 / (System.nanoTime() - start);
    System.out.printf(
        Locale.ROOT,
        "%-15s %-13s Chromium %5.1f %% of a core, server %5.1f %%%n",
        name,
        result,
        Chromium.shared().processorTime().minus(browser).toNanos() * percent,
        serverTime().minus(server).toNanos() * percent);
  }

  private static Duration serverTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }
}
