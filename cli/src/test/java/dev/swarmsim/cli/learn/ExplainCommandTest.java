package dev.swarmsim.cli.learn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import org.junit.jupiter.api.Test;

class ExplainCommandTest {
  private static final String SCENARIOS = "../scenarios/";
  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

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
