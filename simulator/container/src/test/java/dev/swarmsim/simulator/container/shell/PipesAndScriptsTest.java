package dev.swarmsim.simulator.container.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.container.utility.Utilities;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pipes, redirections, text filters and script files. */
class PipesAndScriptsTest {
  private static final long NEVER = Long.MAX_VALUE;
  private static final ProcessContext CONTEXT =
      new ProcessContext(
          "h",
          Map.of("PATH", "/app:/usr/bin:/bin"),
          Map.of(
              "/app/entry.sh",
              "#!/bin/sh\necho $# $1\nexec \"$@\"\n",
              "/app/self",
              "#!/bin/sh\nself"),
          Utilities.ANY_IMAGE);

  private static String output(Shell shell) {
    return shell.lines().stream().map(Printed::text).collect(Collectors.joining(","));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          seq 12 | grep '^1.*2$' => 12
          seq 3 | grep -vE '1|3' => 2
          seq 12 | grep -E '^[[:digit:]]{2}$' | grep '1\\(0\\|2\\)' => 10,12
          echo 'a+(B)' | grep -i '^a+(b)$' => a+(B)
          echo a | grep -q b || echo none => none
          seq 9 | head -4 | tail -n 2 | sort -r => 4,3
          seq 2 | while read n; do sleep 1; echo x$n; done | wc -l => 2
          echo $(sleep 2; echo late) ${x:-$(sleep 1; echo too)} => late too
          { echo a; sleep 1; echo b >&2; } >/f 2>&1; echo c; cat /f => c,a,b
          x=1; (x=2; cd /app); echo $x $(pwd) => 1 /
          entry.sh echo 'a  b' => 2 echo,a  b
          cp -r /app /b; cd /b; mv self other; ls => entry.sh,other
          echo $((2*(1+2))) ${a:-${b:-c}} => 6 c
          x=$(seq 2); y=$x; echo "$y" => 1,2
          set -e; false || echo a; false; echo b => a
          for i in 1 2; do (break); echo $i; done => 1,2
          cp $(sleep 1; echo /app) /app/x 2>/dev/null || echo failed => failed
          echo a; sleep 200000d; echo b => a
          """)
  void scriptPrintsTheSameWholeAndInSteps(String text, String expected) {
    Script script = ShellReader.read(text);
    Shell stepped = Shell.evaluate(script, CONTEXT, 0, NEVER);
    while (stepped.wakesNanos() != NEVER) {
      long next = stepped.wakesNanos();
      stepped = stepped.resume(next) ? stepped : Shell.evaluate(script, CONTEXT, next, NEVER);
    }
    assertEquals(expected, output(Shell.evaluate(script, CONTEXT, NEVER, NEVER)));
    assertEquals(expected, output(stepped));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"self", "cat /proc/1/status | grep x", "grep x /etc/app.conf", "curl localhost"})
  void shellDoesNotGuessWhatItCannotKnow(String text) {
    assertTrue(Shell.evaluate(ShellReader.read(text), CONTEXT, NEVER, NEVER).unknown());
  }

  @Test
  void errorAfterAWaitEndsItsWholeCommand() {
    var exec = new ProcessContext("h", Map.of(), Map.of(), Utilities.ANY_IMAGE);
    Script script = ShellReader.read("echo a $(sleep 1) $((1/0)); echo $?");
    Shell stepped = Shell.evaluate(script, exec, 0, NEVER);

    assertTrue(stepped.resume(NEVER));
    assertEquals(output(Shell.evaluate(script, exec, NEVER, NEVER)), output(stepped));
  }

  @ParameterizedTest
  @ValueSource(strings = {"x=$x$x", "cat f >>f", "sort f >>f"})
  void textThatKeepsDoublingStopsTheScript(String doubling) {
    Script script =
        ShellReader.read(
            "x=%s; echo $x >f; for i in $(seq 40); do %s; done"
                .formatted("a".repeat(10_000), doubling));
    Shell shell = Shell.evaluate(script, CONTEXT, NEVER, NEVER);

    assertFalse(shell.ended() || shell.unknown());
  }

  @Test
  void shellThatFeedsItselfIsRejected() {
    assertTrue(
        Shell.evaluate(
                ShellReader.read("for i in $(seq 9999); do echo sh; done | sh"),
                CONTEXT,
                NEVER,
                NEVER)
            .unknown());
  }

  @Test
  void longCommentIsSkipped() {
    assertEquals(ShellReader.read("true"), ShellReader.read("  # note\n".repeat(50_000) + "true"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"( ", "true | ", "echo $(", "if "})
  void deepNestingIsRejected(String opening) {
    assertThrows(IllegalArgumentException.class, () -> ShellReader.read(opening.repeat(50_000)));
  }

  @Test
  void deepExpressionsAreRejected() {
    assertThrows(
        IllegalArgumentException.class,
        () -> Arithmetic.value("(".repeat(50_000), _ -> Optional.empty()));
    assertThrows(
        IllegalArgumentException.class,
        () -> ShellReader.read("${a:-".repeat(20_000) + "}".repeat(20_000)));
  }

  @Test
  void loopWithoutCommandsIsRejected() {
    assertThrows(IllegalArgumentException.class, () -> ShellReader.read("while do done"));
  }

  @Test
  void buildAssumesThatUnsupportedCommandsSucceed() {
    Shell shell =
        Shell.evaluateAssuming(
            ShellReader.read("apk add x && curl -s example.com | grep y && echo done"),
            CONTEXT,
            _ -> false);
    assertEquals("done", output(shell));
    assertEquals(List.of("apk", "curl"), shell.assumed());
  }

  @Test
  void sleepingLoopCannotFillTheHeap() {
    Shell shell =
        Shell.evaluate(
            ShellReader.read("seq 99999 >/a; for i in $(seq 200); do cat /a >/b; sleep 1; done"),
            CONTEXT,
            NEVER,
            NEVER);
    assertFalse(shell.ended());
    assertEquals(84, TimeUnit.NANOSECONDS.toSeconds(shell.nanos()));
  }
}
