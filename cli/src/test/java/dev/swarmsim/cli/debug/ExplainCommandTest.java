package dev.swarmsim.cli.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplainCommandTest {
  private static final String SCENARIOS = "../scenarios/";
  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

  @Test
  void runExplainAndReportGiveTheSameReason(@TempDir Path directory) throws IOException {
    String failing = "../docs/examples/slow-failover.yaml";
    String reason = "That is because no leader is elected yet, and the leader m1 has stopped.";
    Path page = directory.resolve("run.html");

    assertTrue(shell.type("explain", failing).out().contains(reason));
    assertTrue(shell.type("run", failing, "--failures", "off").out().contains(reason));
    assertEquals(1, shell.type("report", failing, "-o", page.toString()).exitCode());
    assertTrue(Files.readString(page).contains(reason));
  }

  @Test
  void runWithoutAFailureNeedsASubject() {
    var result = shell.type("explain", SCENARIOS + "leader-crash.yaml");

    assertTrue(result.out().startsWith("no check of leader-crash has failed; "), result.out());
  }

  @Test
  void electionNamesCandidateReasonAndVoters() {
    var result = shell.type("explain", SCENARIOS + "leader-crash.yaml", "elections");

    assertEquals(0, result.exitCode());
    assertTrue(result.out().contains("it received no heartbeat from leader m1 for "), result.out());
    assertTrue(result.out().contains("votes yes: its log is the same as the candidate's"));
    assertTrue(result.out().contains("m1 has not replied"), result.out());
  }

  @Test
  void taskIsExplainedFromCreationToEnd() {
    var result = shell.type("explain", SCENARIOS + "worker-lost.yaml", "web.1");

    assertTrue(
        result.out().contains("is marked for shutdown: node w1 is down: heartbeat failure"),
        result.out());
  }

  @Test
  void eventsAfterTheRequestedTimeAreOmitted() {
    var result = shell.type("explain", SCENARIOS + "leader-crash.yaml", "elections", "--at", "50s");

    assertEquals(0, result.exitCode());
    assertFalse(result.out().contains("term 3"), result.out());
  }

  @Test
  void mistypedSubjectGetsASuggestion() {
    var result = shell.type("explain", SCENARIOS + "worker-lost.yaml", "wbe");

    assertEquals(2, result.exitCode());
    assertTrue(result.err().contains("did you mean \"web\"? Name a service"), result.err());
  }

  @Test
  void timeWithoutAUnitIsRejected() {
    var result = shell.type("explain", SCENARIOS + "worker-lost.yaml", "web", "--at", "20");

    assertEquals(2, result.exitCode());
    assertTrue(result.err().contains("has no unit"), result.err());
  }
}
