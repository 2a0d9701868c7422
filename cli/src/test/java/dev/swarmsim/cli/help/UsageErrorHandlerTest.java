package dev.swarmsim.cli.help;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.cli.FakeSimulator;
import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.simulator.lesson.LessonLibrary;
import org.junit.jupiter.api.Test;

class UsageErrorHandlerTest {
  @Test
  void invalidNumberIsDescribedWithoutJavaTypes() {
    assertEquals(
        "error: invalid value for N: 'x' is not a valid integer\n  see: swarmsim quorum --help\n",
        new TestTerminal(FakeSimulator.held()).type("quorum", "x").err());
  }

  @Test
  void unknownDemoListsTheLessons() {
    assertEquals(
        "error: unknown lesson \"x\"\n  available: "
            + String.join(", ", LessonLibrary.names())
            + "\n",
        new TestTerminal(FakeSimulator.held()).type("demo", "x").err());
  }

  @Test
  void mistypedCommandIsRecognised() {
    assertRejected(
        """
        error: unknown command "rnu"
          did you mean: run
          see: swarmsim --help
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
        error: invalid value "fault"; expected one of: scenarios, faults, targets, checks, marks, facts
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
          see: swarmsim --help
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
