package dev.swarmsim.simulator.container.utility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.container.shell.ShellLine;
import dev.swarmsim.simulator.container.shell.ShellReader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a line does on a machine beyond bash: refusals, time, Ctrl-C and limits. */
class ShellLineTest {
  private static final long SECOND = 1_000_000_000L;

  private final TestMachine machine = new TestMachine();

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          grep -P 'a' /dev/null            => -P
          echo a | sed 'y/a/b/'            => y/a/b/
          echo a | awk '{n++}'             => awk
          ls --sort=time                   => --sort
          [[ -n a ]]                       => [[
          cat                              => terminal
          x=$(echo a | sort -V)            => -V
          echo a | xargs -P 2 echo         => -P
          echo -P | xargs grep a           => -P
          bash -c 'printf %q a'            => printf
          sleep 1 & :                      => background
          """)
  void unsupportedUseIsNamedAndEndsTheLine(String command, String name) {
    TestMachine.Ended ended =
        machine.run("echo before; { " + command + "; } 2>/dev/null || echo else; echo after");

    assertEquals("before\n", ended.out());
    assertEquals(125, ended.status());
    assertTrue(ended.err().startsWith("swarmsim: ") && ended.err().contains(name), ended.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          diff <(echo a) b             => process substitution
          hosts=(a b)                  => arrays
          f() { echo a; }              => functions
          case a in a) ;; esac         => case
          for ((i=0;i<2;i++)); do :; done => ((
          docker logs <NAME>           => type that value
          echo a 3>f                   => 3>f
          """)
  void unsupportedSyntaxIsNamedAndNothingRuns(String line, String name) {
    TestMachine.Ended ended = machine.run("echo before\n" + line);

    assertEquals("", ended.out());
    assertTrue(ended.err().contains(name), ended.err());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"echo a \\", "echo 'a", "cat <<EOF\na", "true &&", "echo a |", "for i in 1; do"})
  void openCommandAsksForMoreLines(String text) {
    assertTrue(ShellReader.isIncomplete(text));
  }

  @Test
  void variablesAliasesAndTheDirectoryOutliveTheirLine() {
    machine.run("x=1; alias e=echo; cd /tmp; false");

    assertEquals("1 1 /tmp\n", machine.run("e $? $x $(pwd)").out());
  }

  @Test
  void randomNumbersVaryAndRepeatInAnotherRun() {
    String script = "echo $RANDOM $RANDOM $((RANDOM)); sh -c 'echo $RANDOM'";
    String numbers = machine.run(script).out();

    assertEquals(4, Stream.of(numbers.split("\\s", 0)).distinct().count());
    assertEquals(numbers, new TestMachine().run(script).out());
  }

  @Test
  void slowProgramWorksInEveryExpansion() {
    machine.programs.put(
        "slow",
        call ->
            call.sleep(SECOND)
                .thenApply(_ -> {
                  call.print("3\n");
                  return 0;
                }));

    assertEquals(
        "4 3\n", machine.run("echo $(( $(slow) + 1 )) ${x:-$(slow)} > f$(slow); cat f3").out());
    assertEquals(3 * SECOND, machine.nowNanos());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while true; do echo a; sleep 1; done",
        "for i in 1 2 3 4; do echo a; sleep 1; done | grep a",
        "seq 9 | xargs -I{} sh -c 'echo a; sleep 1'",
        "timeout 9 bash -c 'while :; do echo a; sleep 1; done'"
      })
  void ctrlCEndsTheWholeLineAndKeepsItsOutput(String line) {
    assertEquals(
        new TestMachine.Ended(130, "a\na\na\n", ""),
        machine.run(line + "; echo after", 5 * SECOND / 2));
    assertEquals("130\n", machine.run("echo $?").out());
  }

  @Test
  void watchRepeatsItsCommandOnACleanScreen() {
    String screen = Utilities.CLEAR + "Every 2.0s: echo a\n\na\n";

    assertEquals(screen + screen, machine.run("watch echo a", 3 * SECOND).out());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while :; do :; done",
        "x=a; while :; do x=$x$x; done",
        "echo a > f; while :; do cat f f > g; mv g f; done",
        "seq 99999 | xargs -n1 sh -c 'for i in $(seq 999); do :; done'",
        "echo '. ./f' > f; . ./f",
        "echo 'xargs ./f < f' > f; ./f",
        "echo {1..999}{1..999}",
        "seq 9999 | sed 's/./&&&&&&&&/g;s/./&&&&&&&&/g;s/./&&&&&&&&/g;s/./&&&&&&&&/g'"
      })
  void endlessWorkEndsWithAMessage(String line) {
    TestMachine.Ended ended = machine.run(line);

    assertEquals(125, ended.status());
    assertTrue(ended.err().startsWith("swarmsim: "), ended.err());
    // 200,000 commands at 100 ms for each thousand.
    assertTrue(machine.nowNanos() <= 20_000_000_000L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sed s/a/aaaaaaaaaa/g",
        "sed 'p;p;p;p;p;p;p;p;p'",
        "awk '{print $0 $0 $0 $0 $0 $0 $0 $0 $0 $0}'"
      })
  @Tag("slow")
  void filterThatMultipliesItsInputEndsAtTheLimit(String filter) {
    TestMachine.Ended ended =
        new TestMachine().run("echo a" + (" | " + filter).repeat(12) + " | wc -c");

    assertEquals(ShellLine.NOT_SIMULATED, ended.status());
    assertTrue(ended.err().contains("limit"), ended.err());
  }
}
