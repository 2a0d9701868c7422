package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.lesson.Lesson;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DemoCommandTest {
  private static final int STEPS = 7;
  private static final String INVITATION = "Enter goes on";

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void withoutATerminalTheLessonRunsToItsEndAndNeverWaits() {
    int exitCode = run(CliContext.none(), "demo", "quorum-loss");

    assertEquals(ExitCode.HELD, exitCode, err.toString());
    assertTrue(out.toString().contains("== 7/7  What to remember"));
    assertTrue(out.toString().contains("swarmsim quorum 4"));
    assertFalse(out.toString().contains(INVITATION));
  }

  @Test
  void dockersWholeRefusalIsShown() {
    run(CliContext.none(), "demo", "quorum-loss");

    String words = out.toString().replaceAll("\\s+", " ");
    assertTrue(
        words.contains(
            "The swarm does not have a leader. It's possible that too few managers are online."
                + " Make sure more than half of the managers are online."));
    assertTrue(words.contains("1 < 2: no leader can be elected, nothing can be committed."));
  }

  static List<String> lessons() {
    return Lesson.ALL.stream().map(Lesson::name).toList();
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void aLessonComesToItsEndWithAnyDiceInNarrowLines(String lesson) {
    for (String seed : List.of("7", "8", "9")) {
      int exitCode = run(CliContext.none(), "demo", lesson, "--seed", seed);

      assertEquals(ExitCode.HELD, exitCode, err.toString());
    }
    // A token cannot be broken.
    List<String> wide =
        out.toString()
            .lines()
            .filter(line -> line.length() > 80 && !line.contains("SWMTKN-"))
            .toList();
    assertEquals(List.of(), wide);
  }

  @Test
  void withoutANameTheLessonsAreListed() {
    run(CliContext.none(), "demo");

    assertEquals(
        lessons(), out.toString().lines().map(line -> line.replaceFirst(" .*", "")).toList());
  }

  @Test
  void aLeaderThatThawsStandsBesideItsSuccessorForAMoment() {
    run(CliContext.none(), "demo", "leader-election");

    List<Long> leaders =
        out.toString()
            .lines()
            .filter(line -> line.startsWith("managers"))
            .map(line -> line.chars().filter(sign -> sign == '*').count())
            .toList();
    assertEquals(List.of(1L, 1L, 1L, 2L, 1L), leaders);
  }

  @Test
  void aWorkerThatReturnsGetsNoTaskUntilTheServiceIsUpdated() {
    run(CliContext.none(), "demo", "lost-worker");

    String[] steps = out.toString().split("\n== ", -1);
    assertTrue(steps[3].contains("| no task "), steps[3]);
    assertFalse(steps[4].contains("| no task "), steps[4]);
  }

  @Test
  void aSwarmThatWasForcedHasThreeManagersAgain() {
    run(CliContext.none(), "demo", "force-new-cluster");

    String[] steps = out.toString().split("\n== ", -1);
    assertTrue(steps[2].contains("\n1 manager: majority 1/2 rounded down, + 1 = 1. Alive: 1.\n"));
    assertTrue(steps[3].contains("\n3 managers: majority 3/2 rounded down, + 1 = 2. Alive: 3.\n"));
    assertTrue(steps[4].contains("This node joined a swarm as a worker."), steps[4]);
  }

  @Test
  void equalSeedsTellEqualStories() {
    run(CliContext.none(), "demo", "quorum-loss", "--seed", "0x5");
    String first = out.toString();
    out.getBuffer().setLength(0);

    run(CliContext.none(), "demo", "quorum-loss", "--seed", "5");

    assertEquals(first, out.toString());
  }

  @Test
  void onATerminalEveryStepButTheLastWaitsForEnter() {
    int exitCode = run(terminal(true, "\n".repeat(STEPS), () -> false), "demo", "quorum-loss");

    assertEquals(ExitCode.HELD, exitCode);
    assertEquals(STEPS - 1, out.toString().lines().filter(l -> l.contains(INVITATION)).count());
  }

  @Test
  void aTerminalIsNotWaitedForIfTheOutputGoesElsewhereOrNobodyWantsTo() {
    run(terminal(false, "", () -> false), "demo", "quorum-loss");
    run(terminal(true, "", () -> false), "demo", "quorum-loss", "--no-pause");

    assertFalse(out.toString().contains(INVITATION));
  }

  @Test
  void controlCEndsTheLessonAfterTheStepThatRuns() {
    int exitCode = run(terminal(true, "", () -> true), "demo", "quorum-loss");

    assertEquals(ExitCode.INTERRUPTED, exitCode);
    assertTrue(out.toString().contains("== 1/7"));
    assertFalse(out.toString().contains("== 2/7"));
  }

  @Test
  void anUnknownDemoIsRefusedWithASuggestion() {
    int exitCode = run(CliContext.none(), "demo", "quorum-los");

    assertEquals(ExitCode.USAGE, exitCode);
    assertEquals(
        List.of("error: unknown demo \"quorum-los\"", "  did you mean: quorum-loss"),
        err.toString().lines().toList());
  }

  @Test
  void helpBeginsWithExamples() {
    run(CliContext.none(), "demo", "--help");

    assertTrue(out.toString().contains("swarmsim demo quorum-loss --no-pause"));
  }

  private int run(CliContext surroundings, String... arguments) {
    return new Swarmsim(new WorldSimulator(), surroundings)
        .execute(new PrintWriter(out), new PrintWriter(err), arguments);
  }

  private static CliContext terminal(boolean output, String typed, BooleanSupplier interrupted) {
    var environment = new TreeMap<String, String>();
    environment.put("NO_COLOR", "1");
    return new CliContext(
        environment, output, output, true, new StringReader(typed), interrupted, "swarmsim");
  }
}
