package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineLostException;
import dev.swarmsim.simulator.run.client.EngineClient;
import dev.swarmsim.simulator.swarm.world.Swarm;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests requests to an Engine that has stopped. */
class LostEngineTest {
  private static final String LOST =
      "error during connect: the Engine on m2 ended before it answered: EOF";

  private final Swarm swarm = Swarm.of("managers: 3");

  @Test
  void commandLosesItsConnectionWhenItsEngineStops() {
    var typed =
        swarm
            .stage()
            .commands()
            .type(
                EngineClient.NAME,
                "m2",
                "service create --name web --replicas 3 nginx",
                TimeUnit.MINUTES.toNanos(2));
    swarm.pass(3);

    swarm.stage().crash(List.of("m2"));
    swarm.pass(3);

    assertTrue(typed.isDone());
    assertEquals(1, typed.join().exitCode());
    assertEquals(LOST, typed.join().stderr().strip());
  }

  @Test
  void requestsToAStoppedEngineFailImmediately() {
    Engine engine = swarm.stage().engine("m2").orElseThrow();

    swarm.stage().crash(List.of("m2"));
    var pruned = engine.lifecycle().prune(_ -> true);

    assertTrue(pruned.isDone());
    var lost = assertThrows(CompletionException.class, pruned::join);
    assertInstanceOf(EngineLostException.class, lost.getCause());
  }
}
