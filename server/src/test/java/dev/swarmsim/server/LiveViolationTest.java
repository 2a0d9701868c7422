package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.run.BrokenInvariantException;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.WorldStage.Printed;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.swarm.LeaderLoops;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests violations in a live world, using a swarm without orchestrators, whose services get no
 * tasks.
 */
class LiveViolationTest {
  private static final long NEVER = TimeUnit.MINUTES.toNanos(5);

  @Test
  void violationIsRecordedAndTheWorldKeepsRunning() throws ScenarioException {
    try (LiveWorld world = broken()) {
      world.start(System::nanoTime);
      create(world, "web");
      world.skip(TimeUnit.MINUTES.toNanos(3)).join();

      create(world, "late");

      assertEquals("services-are-whole", world.violations().first().getFirst().check());
      assertTrue(world.violations().counts().get("services-are-whole") >= 1);
      assertNull(world.failure());
    }
  }

  @Test
  void violationStopsTheWorldOnRequest() throws ScenarioException {
    try (LiveWorld world = broken()) {
      world.stopAtViolation();
      world.start(System::nanoTime);
      create(world, "web");
      world.skip(TimeUnit.MINUTES.toNanos(3)).join();

      var stopped = assertThrows(CompletionException.class, () -> create(world, "late"));

      assertTrue(world.failure() instanceof BrokenInvariantException, stopped.toString());
    }
  }

  private static void create(LiveWorld world, String service) {
    var typed =
        world.enterAsync(stage ->
            stage
                .commands()
                .type("docker", "m1", "service create -d --name " + service + " nginx", NEVER));
    world.skip(TimeUnit.SECONDS.toNanos(10)).join();
    Printed printed = typed.join();
    assertEquals(0, printed.exitCode(), printed.stderr());
  }

  private static LiveWorld broken() throws ScenarioException {
    ScenarioSpec scenario =
        ServedSwarm.reader().read("broken", "scenario: 1\nname: broken\ncluster: {managers: 1}\n");
    RunOptions options = RunOptions.DEFAULT.with(new LeaderLoops(List.of()));
    return new LiveWorld(WorldStage.open(scenario, options, 0), 0, true, new ThreadedHost());
  }
}
