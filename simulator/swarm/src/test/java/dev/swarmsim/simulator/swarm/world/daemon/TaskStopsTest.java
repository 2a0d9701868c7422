package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.swarm.world.Swarm;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how long the container of a removed service runs before it gets the stop signal. */
class TaskStopsTest {
  private final Swarm swarm = Swarm.of("managers: 1");

  /** How long after its service was removed a container got its signal, in seconds. */
  private double signalled(String options) {
    swarm.docker("m1", "service create --name web " + options + " busybox sleep 1000");
    double removed = swarm.seconds();

    swarm.docker("m1", "service rm web");
    swarm.pass(20);

    List<EngineEvent> kills =
        swarm.stage().engine("m1").orElseThrow().events().stream()
            .filter(event -> event.type().equals("container") && event.action().equals("kill"))
            .filter(event -> event.attributes().get("signal").equals("15"))
            .toList();
    assertEquals(1, kills.size());
    return kills.getFirst().timeNanos() / 1e9 - removed;
  }

  @Test
  void taskWithoutANetworkIsLeftAloneForASecond() {
    double seconds = signalled("");

    assertTrue(seconds >= 1 && seconds < 1.5, () -> "after " + seconds + " s");
  }

  @Test
  void reachableTaskLeavesLoadBalancingTwoSecondsBeforeItStops() {
    swarm.docker("m1", "network create -d overlay front");

    double seconds = signalled("--network front");

    assertTrue(seconds >= 3 && seconds < 3.5, () -> "after " + seconds + " s");
  }
}
