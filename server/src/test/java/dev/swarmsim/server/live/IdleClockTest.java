package dev.swarmsim.server.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class IdleClockTest {
  private static final long HOUR = TimeUnit.HOURS.toNanos(1);

  @Test
  void worldWithoutEventsKeepsTime() throws ScenarioException {
    var scenario =
        ScenarioRunner.reader()
            .read("idle", "{scenario: 1, name: idle, cluster: {managers: 0, spare: 1}}");
    WorldStage stage = WorldStage.open(scenario, RunOptions.DEFAULT.withSeed(scenario.seed()), 0);
    stage.runFor(HOUR);
    long start = stage.nowNanos();
    var real = new AtomicLong();
    try (var world = new LiveWorld(stage, 1, true, new ThreadedHost())) {
      world.start(real::get);

      real.set(HOUR);

      assertEquals(start + HOUR, world.enter(WorldStage::nowNanos).join());
    }
  }
}
