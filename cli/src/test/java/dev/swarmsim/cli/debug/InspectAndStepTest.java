package dev.swarmsim.cli.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.Golden;
import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InspectAndStepTest {
  private static final String SCENARIO = "src/test/resources/dev/swarmsim/cli/record/crash.yaml";

  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

  @Test
  void inspectShowsANodeAtAGivenTime() {
    var result = shell.type("inspect", SCENARIO, "--at", "8s", "--node", "m1");

    assertEquals(0, result.exitCode(), result.err());
    Golden.check("inspect-leader.txt", result.out());
  }

  @Test
  void inspectShowsAllNodesByDefault() {
    var result = shell.type("inspect", SCENARIO, "--at", "15s");

    assertEquals(0, result.exitCode(), result.err());
    Golden.check("inspect-all.txt", result.out());
  }

  @Test
  void jsonHasTheSameContent() {
    var result = shell.type("inspect", SCENARIO, "--at", "8s", "--node", "m2", "--format", "json");

    assertEquals(0, result.exitCode(), result.err());
    Golden.check("inspect.json", result.out());
  }

  @Test
  void mistypedNodeIsRejectedWithTheKnownNodes() {
    var result = shell.type("inspect", SCENARIO, "--node", "m9");

    assertEquals(2, result.exitCode());
    assertTrue(result.err().startsWith("error: unknown node \"m9\""), result.err());
    assertTrue(result.err().contains("available: m1 m2 m3"), result.err());
  }

  @Test
  void builtInCampaignRunIsInspectedByItsSeed() {
    var result =
        shell.type("inspect", "default-campaign", "--seed", "7", "--at", "1s", "--node", "m1");
    var other = shell.type("inspect", "default-campaing", "--at", "1s");

    assertEquals(0, result.exitCode(), result.err());
    assertTrue(result.out().startsWith("m1 at 0:01.000: up, manager"), result.out());
    assertTrue(other.err().contains("no such file or directory \"default-campaing\""), other.err());
  }

  @Test
  void recordedRunIsInspectedLikeAScenario(@TempDir Path directory) {
    String run = directory.resolve("run").toString();
    shell.type("run", SCENARIO, "--record", run);

    var result = shell.type("inspect", run, "--at", "8s", "--node", "m1");

    assertEquals(shell.type("inspect", SCENARIO, "--at", "8s", "--node", "m1").out(), result.out());
  }

  @Test
  void stepMovesForwardAndBackAndShowsTheState() {
    var result =
        shell
            .typing(
                """
                next
                next 3
                back 2
                story
                to 9s
                story
                find fault
                find election
                find node m2
                find commits
                show m2
                to #2
                nodes
                to 50s
                next
                """)
            .type("step", SCENARIO);

    assertEquals(0, result.exitCode(), result.err());
    Golden.check("step.txt", result.out());
  }

  @Test
  void stepOmitsTransientTerminalOutput() {
    var result = shell.typing("to 40s\n").type("step", "../scenarios/quorum-loss.yaml");

    assertTrue(result.out().contains("verify: Service"), result.out());
    assertFalse(result.out().contains("overall progress"), result.out());
  }

  @Test
  void steppingBackReturnsToTheSameEvent() {
    var there = shell.typing("to 9s\nstory\n").type("step", SCENARIO).out();

    var back = shell.typing("story\nto 30s\nto 9s\n").type("step", SCENARIO).out();

    assertEquals(
        there.lines().filter(line -> line.startsWith("#")).reduce("", (_, b) -> b),
        back.lines().filter(line -> line.startsWith("#")).reduce("", (_, b) -> b));
  }

  @Test
  void searchWithoutAMatchKeepsThePosition() {
    var result =
        shell
            .typing("story\nto 9s\nstory\nfind violation\nfind docker\nnext\n")
            .type("step", SCENARIO);

    List<String> last = result.out().lines().toList().reversed();
    assertEquals("no match before the end of the run; still at #235", last.get(1));
    assertEquals("no match before the end of the run; still at #235", last.get(2));
    assertTrue(last.getFirst().startsWith("#236  "), last.getFirst());
    assertEquals(0, result.exitCode());
  }

  @Test
  void unknownInputGetsUsageHelp() {
    var result =
        shell
            .typing("nxt\nto\nto 20\nnext x\nshow m7\nfind node\nfind elction\nquit\nnext\n")
            .type("step", SCENARIO);

    assertEquals(2, result.exitCode());
    Golden.check("step-mistakes.txt", result.out());
  }
}
