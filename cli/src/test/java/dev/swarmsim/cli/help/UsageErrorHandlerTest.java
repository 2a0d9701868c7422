package dev.swarmsim.cli.help;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.FakeSimulator;
import dev.swarmsim.cli.TestTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsageErrorHandlerTest {
  @Test
  void invalidNumberIsDescribedWithoutJavaTypes() {
    assertEquals(
        "error: invalid value for N: 'x' is not a valid integer\n  see: swarmsim quorum --help\n",
        new TestTerminal(FakeSimulator.held()).type("quorum", "x").err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crash m2            | 2 | did you mean: ./swarmsim fault crash m2
          crash               | 2 | did you mean: ./swarmsim help fault
          start               | 2 | did you mean: ./swarmsim serve
          service ls -q       | 2 | did you mean: ./swarmsim docker service ls -q
          lessons             | 2 | did you mean: ./swarmsim list lessons
          bad-update          | 2 | did you mean: ./swarmsim demo bad-update
          mine.yaml           | 2 | did you mean: ./swarmsim run mine.yaml
          demo x              | 2 | see: ./swarmsim list lessons
          demo quorum         | 2 | did you mean: quorum-loss
          demo qourum-loss    | 2 | did you mean: quorum-loss
          demo 0              | 2 | the numbers are 1 to
          demo worker-lost    | 2 | run it with: ./swarmsim run worker-lost
          run leader-election | 3 | play it with: ./swarmsim demo leader-election
          run leader-electon  | 3 | ./swarmsim demo leader-election
          run quorum          | 3 | did you mean: quorum-loss
          run nothing         | 3 | see: ./swarmsim list scenarios
          """)
  void commonNewcomerErrorGetsAHint(String line, int exitCode, String hint) {
    var result =
        new TestTerminal(FakeSimulator.held()).calling("./swarmsim").type(line.split(" ", -1));

    assertTrue(result.err().contains(hint), result.err());
    assertEquals(exitCode, result.exitCode());
  }

  @Test
  void mistypedCommandIsRecognised() {
    assertRejected(
        """
        error: unknown command "rnu"
          did you mean: run
          see: swarmsim help all
        """,
        "rnu",
        TestTerminal.ONE);
  }

  @Test
  void mistypedOptionIsRecognised() {
    assertRejected(
        """
        error: unknown option "--sede"
          did you mean: --seed
          see: swarmsim run --help
        """,
        "run",
        TestTerminal.ONE,
        "--sede",
        "7");
  }

  @Test
  void optionIsNotGuessedFromItsPrefix() {
    assertRejected(
        """
        error: unknown option "--verb"
          see: swarmsim run --help
        """,
        "run",
        TestTerminal.ONE,
        "--verb");
  }

  @Test
  void invalidChoiceListsTheValidValues() {
    assertRejected(
        """
        error: invalid value "fault"; expected one of: lessons, scenarios, faults, targets, checks, marks, facts
          did you mean: faults
          see: swarmsim list --help
        """,
        "list",
        "fault");
  }

  @Test
  void invalidOptionValueListsTheValidValues() {
    assertRejected(
        """
        error: --format: invalid value "jsno"; expected one of: text, json, junit
          did you mean: json
          see: swarmsim run --help
        """,
        "run",
        TestTerminal.ONE,
        "--format",
        "jsno");
  }

  @Test
  void unrelatedWordGetsNoSuggestion() {
    assertRejected(
        """
        error: --color: invalid value "purple"; expected one of: auto, always, never
          see: swarmsim run --help
        """,
        "run",
        TestTerminal.ONE,
        "--color",
        "purple");
  }

  @Test
  void seedThatIsNoNumberIsRejected() {
    assertRejected(
        """
        error: invalid value for option '--seed': "many" is not a seed; use an integer, or 0x and up to 16 hexadecimal digits
          see: swarmsim run --help
        """,
        "run",
        TestTerminal.ONE,
        "--seed",
        "many");
  }

  @Test
  void missingScenarioArgumentIsRejected() {
    assertRejected(
        """
        error: missing required parameter: 'FILE|DIR'
          see: swarmsim run --help
        """,
        "run");
  }

  @Test
  void helpForAMistypedCommandIsRecognised() {
    assertRejected(
        """
        error: unknown command "lits"
          did you mean: list
          see: swarmsim help all
        """,
        "help",
        "lits");
  }

  private static void assertRejected(String expected, String... arguments) {
    var result = new TestTerminal(FakeSimulator.held()).type(arguments);

    assertEquals(expected, result.err());
    assertEquals(2, result.exitCode());
    assertEquals("", result.out());
  }
}
