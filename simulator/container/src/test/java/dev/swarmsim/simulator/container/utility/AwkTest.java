package dev.swarmsim.simulator.container.utility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.container.shell.ShellLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected outputs are those of BusyBox 1.35. */
class AwkTest {
  private static final String INPUT = " a  b\tc\n10 9\n\nx:y\n";

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          {print $2, $1 $NF, NF}                => `b ac 3,9 109 2,  0, x:yx:y 1,` => 0
          $1>$2                                 => 10 9,x:y,                       => 0
          NR==2{print; exit 3} END{print NR}    => 10 9,2,                         => 3
          $3==0                                 => ``                              => 0
          $1<"9" && NF==2 || $2 ~ /^b$/ {print NR} => 1,2,                         => 0
          !/a/ && NF                            => 10 9,x:y,                       => 0
          BEGIN{print "n"} NR<4{next} {print $1 "!"} => n,x:y!,                    => 0
          """)
  void programSelectsAndPrints(String program, String lines, int status) {
    assertEquals(
        new TestMachine.Ended(status, lines.replace(',', '\n'), ""), awk("'" + program + "'"));
  }

  @Test
  void optionsSetTheSeparatorAndVariables() {
    assertEquals("y\n", awk("-F: -v key=x '$1==key{print $2}'").out());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{n++}",
        "{print $1+1}",
        "{print > \"f\"}",
        "{print length}",
        "{print",
        "/a/,/b/",
        "{printf \"a\"}",
        "!$1"
      })
  void otherProgramIsUnsupported(String program) {
    assertEquals(ShellLine.NOT_SIMULATED, awk("'" + program + "'").status());
  }

  @Test
  void outputIsBounded() {
    TestMachine.Ended ended =
        new TestMachine().run("seq 200000 | tr -d '\\n' | awk '{print" + " $0".repeat(600) + "}'");

    assertEquals(ShellLine.NOT_SIMULATED, ended.status());
    assertEquals("", ended.out());
  }

  private static TestMachine.Ended awk(String arguments) {
    return new TestMachine().run("printf %%s '%s' | awk %s".formatted(INPUT, arguments));
  }
}
