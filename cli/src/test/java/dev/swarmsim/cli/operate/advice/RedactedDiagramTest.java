package dev.swarmsim.cli.operate.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RedactedDiagramTest {
  private static final String RUN =
      """
      scenario: 1
      name: private
      cluster: {managers: 1}
      steps:
        - {at: 5s, on: m1, docker: "secret create key - <<< hunter2"}
        - {at: 6s, on: m1, docker: "config create settings - <<< hunter2"}
        - {at: 7s, on: m1, docker: "TOKEN=hunter2 service create -d --name web -e TOKEN --label a=hunter2 --secret key nginx"}
        - {at: 15s, on: m1, docker: "service update -d --env-add B=hunter2 web"}
        - {at: 25s, on: m1, docker: "service inspect web", shows: [B=]}
        - {at: 26s, on: m1, docker: "service update -d --constraint-add hunter2 web", may-fail: true}
        - {at: 27s, on: m1, docker: "node inspect m1"}
      """;

  @Test
  void noValueEntersThroughCommandsOutputOrLogEntries() throws ScenarioException {
    ScenarioSpec run = ScenarioRunner.reader().read("private", RUN);
    var open = new DiagramRecorder(0);
    var _ = ScenarioRunner.run(run, RunOptions.DEFAULT.watchedBy(open));

    String redacted = RedactedDiagram.record(run);

    assertTrue(open.json().contains("\\\"B=hunter2"), "the output that must be left out");
    assertFalse(redacted.contains("hunter2"));
    assertTrue(
        redacted.contains("docker service create ...") && redacted.contains("\"update web\""));
    assertEquals(
        List.of(7, 7, 4),
        Stream.of("command", "result", "committed").map(kind -> count(redacted, kind)).toList());
  }

  private static int count(String json, String kind) {
    return json.split(",\"" + kind + "\",\\d", -1).length - 1;
  }
}
