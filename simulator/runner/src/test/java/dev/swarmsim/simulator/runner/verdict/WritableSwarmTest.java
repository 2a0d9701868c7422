package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.Failure;
import org.junit.jupiter.api.Test;

/** The quorum oracle always knows which nodes are managers. */
class WritableSwarmTest {
  @Test
  void managerThatWasDemotedAndPromotedAgainCountsForWhatItHelpsToCommit() {
    var run =
        FaultRun.of(
            "{at: 5s, pause: w1, for: 1s}",
            "{at: 10s, on: m1, docker: node demote m2}",
            "{at: 15s, on: m1, docker: node demote m3}",
            // The machines are looked at again: m2 and m3 are workers.
            "{at: 20s, pause: w1, for: 1s}",
            "{at: 30s, on: m1, docker: node promote m2}",
            "{at: 40s, on: m1, docker: service create --detach --name web nginx}");

    assertEquals("", broken(run), run.toString());
  }

  @Test
  void nodeThatLeftAndJoinedAgainAsAManagerCountsToo() {
    var run =
        FaultRun.of(
            "{at: 5s, pause: w1, for: 1s}",
            "{at: 10s, on: m1, docker: node demote m2}",
            "{at: 15s, on: m1, docker: node demote m3}",
            "{at: 20s, pause: w1, for: 1s}",
            "{at: 30s, on: m3, docker: swarm leave}",
            "{at: 35s, on: m1, docker: swarm join-token -q manager, as: TOKEN}",
            "{at: 36s, on: m3, docker: 'swarm join --token $TOKEN m1:2377'}",
            "{at: 45s, on: m1, docker: service create --detach --name web nginx}");

    assertEquals("", broken(run), run.toString());
  }

  private static String broken(FaultRun run) {
    return run.result().failure().map(Failure::text).orElse("");
  }
}
