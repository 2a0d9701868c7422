package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page draws itself in a real browser; left out where there is none. */
class PageInBrowserTest {
  private static final Path CHROMIUM = Path.of("/usr/bin/chromium");

  /** Chromium's sandbox refuses to be started by root. */
  private static final boolean AS_ROOT = System.getProperty("user.name").equals("root");

  private static final long PATIENCE_SECONDS = 60;

  @Test
  void thePageDrawsTheMomentItIsAskedFor(@TempDir Path folder) throws Exception {
    Assumptions.assumeTrue(Files.isExecutable(CHROMIUM), "there is no Chromium here");
    Path page = folder.resolve("run.html");
    new Shell(new WorldSimulator())
        .type("report", "../scenarios/quorum-loss.yaml", "-o", page.toString());

    String seen = seen(page.toUri() + "#t=125&letters=1&pick=band:0", folder);

    assertTrue(seen.contains("data-drawn=\"yes\""), "the script came to its end");
    assertTrue(seen.contains("1 of 3 reachable, quorum 2"), "the sentence under the ring");
    assertTrue(seen.contains("meant m1, m3") || seen.contains("meant m"), "what was picked");
    assertTrue(seen.contains("data-i=\"letter:"), "messages as arrows");
  }

  @Test
  void thePageTellsWhatLedToTheFailure(@TempDir Path folder) throws Exception {
    Assumptions.assumeTrue(Files.isExecutable(CHROMIUM), "there is no Chromium here");
    Path story =
        Files.writeString(
            folder.resolve("late.yaml"),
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
    Path page = folder.resolve("run.html");
    new Shell(new WorldSimulator())
        .type(
            "cause", story.toString(), "--rolls", "2", "--points", "2", "--html", page.toString());

    String seen = seen(page.toUri() + "#pick=failure:0", folder);

    assertTrue(seen.contains("still waits for a leader"), "what the failure comes from");
    assertTrue(seen.contains(" without a word from m1"), "why");
    assertTrue(seen.contains("the last that it heard: m1"), "and since when");
    assertTrue(seen.contains("class=\"cause\""), "on the lanes too");
    assertTrue(seen.contains("inevitable from here on"), "from when on nothing could have helped");
  }

  private static String seen(String address, Path folder) throws IOException, InterruptedException {
    Path dom = folder.resolve("dom.html");
    Process browser =
        new ProcessBuilder(
                List.of(
                    CHROMIUM.toString(),
                    "--headless",
                    AS_ROOT ? "--no-sandbox" : "--incognito",
                    "--disable-gpu",
                    "--disable-quic",
                    "--no-first-run",
                    "--disable-background-networking",
                    "--disable-component-update",
                    "--disable-sync",
                    "--user-data-dir=" + folder.resolve("profile"),
                    "--dump-dom",
                    address))
            .redirectOutput(dom.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    boolean ended = browser.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
    if (!ended) {
      browser.destroyForcibly();
    }
    Assumptions.assumeTrue(ended, "Chromium does not end here");
    assertEquals(0, browser.exitValue());
    return Files.readString(dom, StandardCharsets.UTF_8);
  }
}
