package dev.swarmsim.simulator.container.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.container.utility.Utilities;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class ShellTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long FOR_EVER = Long.MAX_VALUE;
  private static final ProcessContext AROUND =
      new ProcessContext(
          "h-1", Map.of("NAME", "web"), Map.of("/run/secrets/s", "hush"), Utilities.ANY_IMAGE);

  @Test
  void loopPrintsAsOftenAsItsSleepsAllow() {
    var shell =
        execute(
            "i=0; while :; do echo \"line $i\"; echo \"err $i\" >&2; i=$((i+1)); sleep 1; done",
            3 * SECOND / 2);

    assertEquals(
        List.of(
            new Printed(0, "line 0", false),
            new Printed(0, "err 0", true),
            new Printed(SECOND, "line 1", false),
            new Printed(SECOND, "err 1", true)),
        shell.lines());
    assertFalse(shell.ended());
  }

  @Test
  void endlessLoopIsDetected() {
    var shell = execute("while true; do sleep 1; done; echo never", FOR_EVER);

    assertFalse(shell.ended());
    assertFalse(shell.unknown());
  }

  @Test
  void loopWithAnExitIsExecuted() {
    assertEnds(3 * SECOND, 4, "n=0; while :; do n=$((n+1)); sleep 1; [ $n -ge 3 ] && exit 4; done");
    assertEnds(2 * SECOND, 0, "for s in 1 1; do sleep $s; done");
    assertEnds(2 * SECOND, 0, "until [ -e /f ]; do sleep 2; touch /f; done");
    assertEnds(0, 0, "while :; do break; done");
  }

  @Test
  void choicesTakeTheFirstBranchWhoseConditionHolds() {
    assertPrints("b", "if false; then echo a; elif true; then echo b; else echo c; fi");
    assertPrints("c", "if false; then echo a; else echo c; fi");
    assertEnds(0, 0, "if false; then exit 9; fi");
  }

  @Test
  void listsBranchOnThePreviousExitCode() {
    assertPrints("yes", "true && echo yes || echo no");
    assertPrints("no", "! true && echo yes || echo no");
    assertEnds(0, 3, "(exit 3)");
    assertEnds(0, 1, "set -e; false; echo never");
    assertEnds(0, 0, "set -e; if false; then :; fi; false || true");
  }

  @Test
  void unquotedWordsAreExpandedAndSplit() {
    assertPrints("a web-1 h-1", "echo a   ${NAME}-1 $(hostname)");
    assertPrints("x  y", "v='x  y'; echo \"$v\"");
    assertPrints("x y", "v='x  y'; echo $v");
    assertPrints("$NAME", "echo '$NAME'");
    assertPrints("7 other", "echo $((1 + 2 * 3)) ${NONE:-other}");
  }

  @Test
  void filesAreCreatedReadAndRemoved() {
    assertPrints("hush", "cat /run/secrets/s");
    assertPrints("one two", "echo -n 'one ' > /f; echo two >> /f; cat /f");
    assertEnds(0, 1, "touch /f; rm -f /f; test -e /f");
    assertPrints("", "echo gone > /dev/null");
  }

  @Test
  void unknownCommandBlocksAtItsPosition() {
    var shell = execute("sleep 1; ./server; echo never", FOR_EVER);

    assertTrue(shell.unknown());
    assertEquals(SECOND, shell.nanos());
  }

  @Test
  void unsupportedSyntaxRejectsTheWholeScript() {
    for (String script :
        List.of(
            "echo a |",
            "true && sleep 1 & wait",
            "echo 'open",
            "case a in a) ;; esac",
            "if true")) {
      assertThrows(IllegalArgumentException.class, () -> ShellReader.read(script), script);
    }
  }

  @Test
  @Tag("slow")
  void scriptThatNeverSleepsIsSuspended() {
    assertFalse(execute("i=0; while [ $i -ge 0 ]; do i=$((i+1)); done", FOR_EVER).ended());
  }

  private static void assertPrints(String expected, String script) {
    List<String> lines = execute(script, FOR_EVER).lines().stream().map(Printed::text).toList();

    assertEquals(expected, String.join("\n", lines), script);
  }

  private static void assertEnds(long afterNanos, int status, String script) {
    Shell shell = execute(script, FOR_EVER);

    assertTrue(shell.ended(), script);
    assertEquals(afterNanos, shell.nanos(), script);
    assertEquals(status, shell.status(), script);
  }

  private static Shell execute(String script, long untilNanos) {
    return Shell.evaluate(ShellReader.read(script), AROUND, untilNanos, Long.MAX_VALUE);
  }
}
