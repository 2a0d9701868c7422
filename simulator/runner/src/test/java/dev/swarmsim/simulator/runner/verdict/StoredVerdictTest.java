package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.campaign.ResultLog;
import dev.swarmsim.simulator.campaign.RunRecord;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files in {@code first-wording/} were written before any message was reworded. */
class StoredVerdictTest {
  @ParameterizedTest
  @ValueSource(strings = {"refused-shrunk.yaml", "explain-shrunk.yaml", "refused.lock.yaml"})
  void storedVerdictStillHolds(String file) throws Exception {
    RunResult result = run(Files.readString(stored(file)));

    assertTrue(result.held(), result.failure().toString());
  }

  @Test
  void storedVerdictRejectsAnotherFailureOfTheSameStep() throws Exception {
    String text = Files.readString(stored("refused-shrunk.yaml"));

    assertFalse(run(text.replace("refused: no leader", "shows: no leader")).held());
  }

  @Test
  void newFailureHasTheSignatureOfAStoredOne() throws Exception {
    var runs = new ArrayList<RunRecord>();
    ResultLog.read(stored("results.jsonl"), (run, _) -> runs.add(run.result()));

    Failure failure =
        runSteps("{at: 2s, on: m1, docker: node ls, shows: Unreachable}").failure().orElseThrow();

    assertEquals(runs.getFirst().signature(), failure.signature());
    assertTrue(failure.summary().contains("the output does not contain"), failure.summary());
  }

  @ParameterizedTest
  @CsvSource({
    "m1 starts an election for term, true",
    "m1 stands for term, true",
    "m1 stands, true",
    "m2 stands for term, false"
  })
  void explainMatchesEitherWording(String text, boolean holds) throws Exception {
    assertEquals(holds, runSteps("{at: 2s, explain: elections, shows: " + text + "}").held());
  }

  @ParameterizedTest
  @CsvSource({
    "'shows: unclosed parenthesis in arithmetic', true",
    "'shows: a parenthesis is open', true",
    "'lacks: a parenthesis is open', false",
    "'shows: a bracket is open', false"
  })
  void commandMatchesEitherWording(String claim, boolean holds) throws Exception {
    String step = "{at: 2s, on: m1, shell: 'sum=\"(1\"; echo $(($sum))', exit: 125, " + claim + "}";

    assertEquals(holds, runSteps(step).held());
  }

  @Test
  void commandOutputIsNotReadAsAnExplanation() throws Exception {
    assertFalse(runSteps("{at: 2s, on: m1, shell: echo control-planes, shows: managers}").held());
  }

  private static Path stored(String file) throws Exception {
    return Path.of(StoredVerdictTest.class.getResource("first-wording/" + file).toURI());
  }

  private static RunResult runSteps(String steps) throws ScenarioException {
    return run("scenario: 1\nname: test\ncluster: {managers: 1}\nsteps: [" + steps + "]\n");
  }

  private static RunResult run(String text) throws ScenarioException {
    return ScenarioRunner.run(ScenarioRunner.reader().read("test.yaml", text), RunOptions.DEFAULT);
  }
}
