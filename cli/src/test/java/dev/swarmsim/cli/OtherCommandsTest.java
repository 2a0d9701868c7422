package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.server.client.ClientFault;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OtherCommandsTest {
  private final TestTerminal shell = new TestTerminal(FakeSimulator.held());

  @Test
  void validateReportsAndCountsAllErrors() {
    var result = shell.type("validate", TestTerminal.SCENARIOS, TestTerminal.MISTAKEN);

    assertEquals(3, result.exitCode());
    assertEquals(
        """
        valid    %1$s/one.yaml
        valid    %1$s/two.yaml
        invalid  %2$s
        3 scenarios: 2 valid, 1 invalid
        """
            .formatted(TestTerminal.SCENARIOS, TestTerminal.MISTAKEN),
        result.out());
    assertEquals(3, result.err().lines().filter(line -> line.startsWith("error: ")).count());
  }

  @Test
  void validateOfAValidFileIsOneLine() {
    var result = shell.type("validate", TestTerminal.ONE);

    assertEquals(0, result.exitCode());
    assertEquals("valid    " + TestTerminal.ONE + "\n", result.out());
    assertEquals("", result.err());
  }

  @Test
  void scenarioListShowsTheFirstSentenceOfEach() {
    var result = shell.type("list", "scenarios", "--in", TestTerminal.SCENARIOS);

    assertEquals(0, result.exitCode());
    assertEquals(
        """
        %1$s/one.yaml  One manager runs for a while.
        %1$s/two.yaml  Two managers run for a while.
        """
            .formatted(TestTerminal.SCENARIOS),
        result.out());
  }

  @Test
  void invalidScenarioIsListedAsSuch() {
    String directory = "src/test/resources/dev/swarmsim/cli/mistaken";

    var result = shell.type("list", "scenarios", "--in", directory);

    assertEquals(0, result.exitCode());
    assertTrue(result.out().contains("(not valid; see: swarmsim validate"), result.out());
  }

  @Test
  void faultListMatchesTheCatalogue() {
    var result = shell.type("list", "FAULTS");

    assertEquals(0, result.exitCode());
    assertEquals(
        ScenarioCatalogue.actions().size() + ClientFault.values().length,
        result.out().lines().count());
  }

  @Test
  void checkListMatchesTheSimulator() {
    assertEquals("one-leader-per-term  one leader in a term\n", shell.type("list", "checks").out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"targets", "facts"})
  void otherTopicsListOneEntryPerLine(String topic) {
    var result = shell.type("list", topic);

    assertEquals(0, result.exitCode());
    assertTrue(result.out().lines().count() > 3, result.out());
    assertTrue(result.out().lines().noneMatch(String::isBlank), result.out());
  }

  @Test
  void listWithoutATopicShowsAllTopics() {
    var result = shell.type("list", "--in", TestTerminal.SCENARIOS);

    assertEquals(0, result.exitCode());
    for (String topic : new String[] {"scenarios", "faults", "targets", "checks", "facts"}) {
      assertTrue(result.out().lines().anyMatch(topic::equals), topic);
    }
  }

  @Test
  void versionNamesTheRuntime() {
    var result = shell.type("version");

    assertEquals(0, result.exitCode());
    assertTrue(result.out().startsWith("swarmsim "), result.out());
    assertTrue(result.out().contains("java " + System.getProperty("java.version")), result.out());
    assertEquals(result.out(), shell.type("--version").out());
  }

  @Test
  void versionAsJsonNamesItsSchema() {
    assertTrue(shell.type("version", "--json").out().startsWith("{\n  \"schemaVersion\": 1,\n"));
  }

  @Test
  void fourManagersLessonExplainsThatHalfIsNoMajority() {
    var result = new TestTerminal(new WorldSimulator()).type("quorum", "4");

    assertTrue(
        result
            .out()
            .startsWith(
                """
                4 managers: quorum 4/2 + 1 = 3, so 1 may fail.
                The often-quoted quorum (N+1)/2 = 2.5 is right only if it is rounded up to 3.
                Rounded down, it is one short: two halves of 2 could both commit.
                The tolerance (N-1)/2 = 1.5 is right if it is rounded down.
                """),
        result.out());
  }

  @Test
  void quorumTableNamesEachFormulaAndHowItIsRounded() {
    String table = shell.type("quorum", "--simulate", "0").out();

    assertTrue(
        table.startsWith("managers  quorum  may fail   quorum (N+1)/2  tolerance (N-1)/2"), table);
    assertTrue(table.contains("the quorum (N+1)/2 is right only if it is rounded up"), table);
  }
}
