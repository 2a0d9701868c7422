package dev.swarmsim.cli.learn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.simulator.base.text.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompareCommandTest {
  private static final String WORKER_LOST = "../scenarios/worker-lost.yaml";

  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

  @Test
  void tableContinuesUntilKubernetesReplacesThePods() {
    String table = shell.type("compare", WORKER_LOST).out();

    // The last heartbeat was up to 5.5 s ago and expires after 15 s; a restart then waits 5 s.
    assertTrue(
        table.matches(
            "(?s).*w1 is Down.*the run ends.*\\+34\\d s +new pods.*short of replicas +█"
                + " (1[5-9]|2[0-3]) s +█{16} 34\\d s.*"),
        table);
  }

  @Test
  @Tag("slow")
  void recordedRunGivesTheSameTable(@TempDir Path directory) {
    String recording = directory.resolve("run").toString();
    shell.type("run", WORKER_LOST, "--record", recording);

    var compared = shell.type("compare", recording);
    assertEquals(0, compared.exitCode(), compared.err());
    assertEquals(shell.type("compare", WORKER_LOST).out(), compared.out());
  }

  @Test
  void pageNeverReplacesTheScenario(@TempDir Path directory) throws IOException {
    String file = Files.copy(Path.of(WORKER_LOST), directory.resolve("s.yaml")).toString();

    assertEquals(2, shell.type("compare", file, "-o", file).exitCode());
    assertEquals(-1, Files.mismatch(Path.of(WORKER_LOST), Path.of(file)));
  }

  @Test
  void jsonHasThePhasesWithTheirTimes() {
    var json = (Map<?, ?>) Json.parse(shell.type("compare", WORKER_LOST, "--format", "json").out());

    var last = (Map<?, ?>) ((List<?>) json.get("phases")).getLast();
    assertTrue(json.get("why").toString().contains("giving w1 time to return"));
    assertEquals("evicted", last.get("phase"));
    assertEquals(402, (Long) last.get("fromNanos") / 1_000_000_000);
  }

  @Test
  void runThatStopsBeforeItsFaultSaysSo() {
    assertTrue(
        shell.type("compare", WORKER_LOST, "--at", "15s").out().contains("No fault or change"));
  }

  @Test
  void scenarioOfKubernetesIsRejectedWithTheReason() {
    var compared = shell.type("compare", "../scenarios/k8s-drain.yaml");

    assertEquals(2, compared.exitCode());
    assertTrue(compared.err().contains("compare needs a translation"), compared.err());
  }

  @Test
  @Tag("slow")
  void everyFormatSaysThatControlPlanesRunPods(@TempDir Path directory) throws IOException {
    Path page = directory.resolve("both.html");

    for (String output :
        List.of(
            shell.type("compare", WORKER_LOST, "--at", "65s", "-o", page.toString()).out(),
            Files.readString(page),
            shell.type("compare", WORKER_LOST, "--at", "15s", "--format", "json").out(),
            shell.type("help", "compare").out())) {
      assertTrue(output.replaceAll("\\s+", "").contains("podsoncontrol-planenodes"));
      assertFalse(output.contains("default settings"));
    }
  }
}
