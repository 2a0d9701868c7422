package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import org.junit.jupiter.api.Test;

final class MarksTest {
  private static final String SHORT_LOG = "settings: {snapshot-every: 10, entries-kept: 0}\n";

  @Test
  void managerThatMissedMoreThanTheLogKeepsIsSentASnapshot() {
    var run =
        FaultRun.with(
            SHORT_LOG,
            "{at: 20s, crash: m3, for: 60s}",
            "{at: 30s, on: m1, docker: service create -d --name web --replicas 9 nginx}");

    assertTrue(run.result().marks().containsKey("snapshot-installed"), run.toString());
  }

  @Test
  void formingASwarmReachesNoMark() {
    var run =
        FaultRun.with("settings: {snapshot-every: 10}\n", "{at: 60s, on: m1, docker: node ls}");

    assertEquals(Set.of(), run.result().marks().keySet());
  }
}
