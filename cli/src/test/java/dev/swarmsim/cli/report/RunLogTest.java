package dev.swarmsim.cli.report;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code run} adds to the log, in real runs. */
final class RunLogTest {
  private static final String SWARM = "managers: 1, workers: 2";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {at: 20s, crash: managers, for: 10s} | 2
          {at: 20s, crash: managers} | 2
          {at: 20s, crash: w1}, {at: 20s, crash: managers} | 1
          {at: 20s, crash: managers}, {at: 22s, die: web} | 0
          """)
  void onlyContainersThatRanThroughoutKeptRunning(String faults, int kept)
      throws ScenarioException {
    String swarm =
        log(
            SWARM,
            "{at: 5s, on: m1, docker: service create -d --name web --replicas 2 --constraint"
                + " node.role==worker nginx}, "
                + faults);
    String kubernetes =
        log(
            "orchestrator: kubernetes, " + SWARM,
            "{at: 5s, kubectl: create deployment web --image nginx --replicas 2}, " + faults);

    String expected = "= " + kept + " of 2 containers kept running";
    assertTrue(swarm.contains(expected), swarm);
    assertTrue(kubernetes.contains(expected), kubernetes);
  }

  @ParameterizedTest
  @CsvSource({"refused: no such service, expects", "exit: 1, expects", "may-fail: true, allows"})
  void acceptedErrorIsMarked(String key, String verb) throws ScenarioException {
    String log = log(SWARM, "{at: 5s, on: m1, docker: service ps web, " + key + "}");

    assertTrue(log.contains("* the scenario " + verb + " this error"), log);
  }

  @Test
  void anotherErrorThanTheExpectedOneIsNotMarked() throws ScenarioException {
    String log = log(SWARM, "{at: 5s, on: m1, docker: service ps web, refused: no leader}");

    assertFalse(log.contains("this error"), log);
  }

  private static String log(String cluster, String steps) throws ScenarioException {
    String text =
        "{scenario: 1, name: log, cluster: {%s}, steps: [%s], ends: 50s}".formatted(cluster, steps);
    ScenarioSpec scenario = ScenarioRunner.reader().read("log.yaml", text);
    var lines = new ArrayList<String>();
    var log = new RunLog(scenario, false, Paint.PLAIN, lines::add);
    ScenarioRunner.run(scenario, log.on(RunOptions.DEFAULT).loggedTo(log::print));
    log.end();
    return String.join("\n", lines);
  }
}
