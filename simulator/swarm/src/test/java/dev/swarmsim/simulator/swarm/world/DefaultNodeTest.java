package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Where a docker step without {@code on} runs. */
final class DefaultNodeTest {
  @Test
  void dockerStepWithoutANodeRunsOnALiveManager() {
    FaultRun run =
        FaultRun.of(
            "{at: 5s, crash: [m1, m2]}", "{at: 6s, docker: 'info -f {{.Name}}', shows: m3}");

    assertTrue(run.result().held(), run::toString);
  }
}
