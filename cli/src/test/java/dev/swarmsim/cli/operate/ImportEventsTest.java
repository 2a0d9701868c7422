package dev.swarmsim.cli.operate;

import static dev.swarmsim.cli.operate.ImportFixtures.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.kubernetes.object.Tree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command around {@code OutageScenario}, which has its own tests. */
class ImportEventsTest {
  private static final Path OUTAGES =
      Path.of("../simulator/advice/src/test/resources/outages").toAbsolutePath();

  @TempDir private Path home;

  private static String recorded(String name) throws IOException {
    return Files.readString(OUTAGES.resolve(name));
  }

  private TestTerminal.CommandResult type(String events, String cluster) {
    return ImportFixtures.shell(home)
        .typing(events)
        .type(
            "import",
            "--events",
            "-",
            OUTAGES.resolve(cluster).toString(),
            "-o",
            home.resolve("outage.yaml").toString());
  }

  private String imported(String events, String cluster) throws IOException {
    TestTerminal.CommandResult result = type(events, cluster);
    assertEquals(0, result.exitCode(), result.err());
    return Files.readString(home.resolve("outage.yaml"));
  }

  private TestTerminal.CommandResult run(String scenario) throws IOException {
    Path file = Files.writeString(home.resolve("outage.yaml"), scenario);
    return ImportFixtures.shell(home)
        .type("run", file.toString(), "--html", home.resolve("run.html").toString());
  }

  /** Returns an event of Kubernetes, some seconds after the import. */
  private static Tree event(int seconds, String object, String reason, String message) {
    String[] names = object.split(" ", -1);
    String time = Instant.parse("2026-12-31T22:00:00Z").plusSeconds(seconds).toString();
    return Tree.of(
        "apiVersion",
        "v1",
        "firstTimestamp",
        time,
        "involvedObject",
        Tree.of("kind", names[0], "name", names[1], "namespace", "shop"),
        "kind",
        "Event",
        "lastTimestamp",
        time,
        "message",
        message,
        "reason",
        reason);
  }

  private static Tree pull(int seconds, String pod, String image) {
    return event(seconds, "Pod " + pod, "Pulling", "Pulling image \"" + image + "\"")
        .with("involvedObject.fieldPath", "spec.containers{main}");
  }

  private static Tree list(List<Tree> events) {
    return Tree.of("apiVersion", "v1", "items", events, "kind", "List");
  }

  private String importedEvents(Tree... events) throws IOException {
    return imported(list(List.of(events)).toString(), "before.cluster");
  }

  @ParameterizedTest
  @CsvSource({
    "2026-12-31T20:49Z, 0",
    "2026-12-31 21:49:00 +0100, 0",
    "2026-12-31 20:49, 2",
    "2026-12-31T20:00Z, 2"
  })
  void untilNeedsAZoneAndFollowsSince(String until, int exitCode) {
    TestTerminal.CommandResult result =
        ImportFixtures.shell(home)
            .type(
                "import",
                "--events",
                OUTAGES.resolve("events.txt").toString(),
                OUTAGES.resolve("after.swarm").toString(),
                "--since=2026-12-31T20:48:40Z",
                "--until=" + until,
                "-o",
                "-");

    assertEquals(exitCode, result.exitCode(), result.err());
    assertEquals(exitCode == 0, result.err().contains("1 cause and"));
  }

  @Test
  void terminalAndPageShowHowTheRunDiffers() throws IOException {
    String scenario = importedEvents(event(0, "Node w1", "NodeNotReady", ""));

    TestTerminal.CommandResult early = run(scenario.replace("at: 1m,", "at: 9s,"));
    TestTerminal.CommandResult never =
        run(scenario.replace("crash: w1", "crash: w2").replace("== down", "== ready"));

    assertEquals(1, early.exitCode());
    assertContains("s earlier", early.line("node(w1) == down"));
    assertContains("too few ready for", early.out());
    assertEquals(1, never.exitCode());
    assertContains(
        "<td>node(w1) == ready<td>1m48s<td>-<td>did not happen",
        Files.readString(home.resolve("run.html")));
  }

  @Test
  void eventsWithoutAScenarioGetTheReason() throws IOException {
    assertContains(
        "only rounded ages", type("LAST SEEN   TYPE   REASON   OBJECT\n", "before.cluster").err());
    assertContains("found no events", type(list(List.of()).toString(), "before.cluster").err());
    assertContains(
        "docs/guides/replay.md",
        type(event(0, "Pod p", "BackOff", "").toString(), "before.cluster").err());
    assertContains(
        "the events are from swarm", type(recorded("events.txt"), "before.cluster").err());
    assertContains(
        "also name an import",
        ImportFixtures.shell(home)
            .type("import", "--events", OUTAGES.resolve("events.txt").toString(), "-o", "-")
            .err());
    assertFalse(Files.exists(home.resolve("outage.yaml")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void threeHundredThousandEventsFitIntoASmallHeap(boolean pulls)
      throws IOException, InterruptedException {
    Path file = home.resolve("many.json");
    try (var out = Files.newBufferedWriter(file)) {
      out.write("{\"items\":[" + event(0, "Node w1", "NodeNotReady", ""));
      for (int i = 0; i < 300_000; i++) {
        // Each is of a kind that is kept, and about another pod of an imported workload.
        Tree started =
            event(
                i / 1_000,
                "Pod web-6cdf444646-" + i / 2,
                i % 2 == 0 ? "Started" : "Killing",
                "Stopping container main");
        Tree pull =
            pull(i / 1_000, "agent-" + i, "busybox:v1").with("involvedObject.namespace", "infra");
        out.write(
            ","
                + (pulls ? pull : started)
                    .with("involvedObject.fieldPath", "spec.containers{main}")
                    .put("source", Tree.of("component", "kubelet", "host", "w2")));
      }
      out.write("]}");
    }

    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.swarmsim.cli.Main",
                "import",
                "--events",
                file.toString(),
                OUTAGES.resolve("before.cluster").toString(),
                "-o",
                "-")
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(0, process.waitFor(), output);
    assertContains("read 300,001 events: 1 cause", output);
  }
}
