package dev.swarmsim.simulator.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LateResponseTest {
  @Test
  void lateResponseIsLoggedUnderItsCommand() throws ScenarioException {
    var scenario =
        SwarmRun.READER.read(
            "late.yaml",
            """
            scenario: 1
            name: late
            cluster: {managers: 3, workers: 2}
            steps:
              - {at: 30s, on: m1, docker: service create --name web --replicas 2 nginx}
              - {at: 60s, crash: [leader, m2]}
              - {at: 75s, on: m3, docker: service scale web=5}
              - {at: 80s, on: m3, docker: node ls}
              - {at: 110s, restart: m2}
            """);
    List<RunLogLine> log = new ArrayList<>();

    SwarmRun.of(scenario, RunOptions.DEFAULT.loggedTo(log::add));

    assertEquals(
        "docker service scale web=5  (typed 20 seconds ago)", before(log, "web: Error response"));
    assertEquals(
        "docker node ls  (typed 20 seconds ago)", before(log, "Error response from daemon"));
  }

  /** Returns the log line above the one with that prefix. */
  private static String before(List<RunLogLine> log, String start) {
    for (int i = 1; i < log.size(); i++) {
      if (log.get(i).text().startsWith(start)) {
        return log.get(i - 1).text();
      }
    }
    throw new AssertionError(log);
  }
}
