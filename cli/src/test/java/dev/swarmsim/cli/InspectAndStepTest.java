package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InspectAndStepTest {
  private static final String STORY = "src/test/resources/dev/swarmsim/cli/record/crash.yaml";

  private final Shell shell = new Shell(new WorldSimulator());

  @Test
  void aNodeIsLaidOpenAtAMoment() {
    var said = shell.type("inspect", STORY, "--at", "8s", "--node", "m1");

    assertEquals(0, said.exitCode(), said.err());
    Golden.check("inspect-leader.txt", said.out());
  }

  @Test
  void everyNodeIsLaidOpenWhenNoneIsNamed() {
    var said = shell.type("inspect", STORY, "--at", "15s");

    assertEquals(0, said.exitCode(), said.err());
    Golden.check("inspect-all.txt", said.out());
  }

  @Test
  void programsGetTheSameAsJson() {
    var said = shell.type("inspect", STORY, "--at", "8s", "--node", "m2", "--format", "json");

    assertEquals(0, said.exitCode(), said.err());
    Golden.check("inspect.json", said.out());
  }

  @Test
  void aMistypedNodeIsRefusedWithThoseThereAre() {
    var said = shell.type("inspect", STORY, "--node", "m9");

    assertEquals(2, said.exitCode());
    assertTrue(said.err().startsWith("error: unknown node \"m9\""), said.err());
    assertTrue(said.err().contains("available: m1 m2 m3"), said.err());
  }

  @Test
  void aRunOfTheCampaignThatShipsIsLaidOpenByItsSeed() {
    var said =
        shell.type("inspect", "default-campaign", "--seed", "7", "--at", "1s", "--node", "m1");
    var other = shell.type("inspect", "default-campaing", "--at", "1s");

    assertEquals(0, said.exitCode(), said.err());
    assertTrue(said.out().startsWith("m1 at 0:01.000: up, manager"), said.out());
    assertTrue(other.err().contains("no such file or directory \"default-campaing\""), other.err());
  }

  @Test
  void aRecordedRunIsLaidOpenLikeAScenario(@TempDir Path folder) {
    String run = folder.resolve("run").toString();
    shell.type("run", STORY, "--record", run);

    var said = shell.type("inspect", run, "--at", "8s", "--node", "m1");

    assertEquals(shell.type("inspect", STORY, "--at", "8s", "--node", "m1").out(), said.out());
  }

  @Test
  void aWalkGoesOnAndBackAndShowsWhatItFinds() {
    var said =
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
            .type("step", STORY);

    assertEquals(0, said.exitCode(), said.err());
    Golden.check("step.txt", said.out());
  }

  @Test
  void aWalkLeavesOutWhatATerminalShowsOnlyForAMoment() {
    var said = shell.typing("to 40s\n").type("step", "../scenarios/quorum-loss.yaml");

    assertTrue(said.out().contains("verify: Service"), said.out());
    assertFalse(said.out().contains("overall progress"), said.out());
  }

  @Test
  void goingBackComesToTheSameEvent() {
    var there = shell.typing("to 9s\nstory\n").type("step", STORY).out();

    var back = shell.typing("story\nto 30s\nto 9s\n").type("step", STORY).out();

    assertEquals(
        there.lines().filter(line -> line.startsWith("#")).reduce("", (a, b) -> b),
        back.lines().filter(line -> line.startsWith("#")).reduce("", (a, b) -> b));
  }

  @Test
  void whoeverLooksForWhatNeverComesStaysWhereTheyWere() {
    var said =
        shell
            .typing("story\nto 9s\nstory\nfind violation\nfind docker\nnext\n")
            .type("step", STORY);

    List<String> last = said.out().lines().toList().reversed();
    assertEquals("no match before the end of the run; still at #247", last.get(1));
    assertEquals("no match before the end of the run; still at #247", last.get(2));
    assertTrue(last.getFirst().startsWith("#248  "), last.getFirst());
    assertEquals(0, said.exitCode());
  }

  @Test
  void whatIsNotUnderstoodIsAnsweredByWhatToType() {
    var said =
        shell
            .typing("nxt\nto\nto 20\nnext x\nshow m7\nfind node\nfind elction\nquit\nnext\n")
            .type("step", STORY);

    assertEquals(2, said.exitCode());
    Golden.check("step-mistakes.txt", said.out());
  }
}
