package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.Version;
import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** A served swarm that does not follow the real clock. */
final class ServedForImport implements AutoCloseable {
  private final SessionWorld world;
  private final EngineServer server;

  ServedForImport(ScenarioSpec scenario, ListenOptions options) throws IOException {
    var header = new SessionHeader(scenario.seed(), 0, 1, false, Version.build(), "");
    world =
        SessionWorld.open(
            header,
            scenario,
            RunOptions.DEFAULT,
            EngineServer.handlers(scenario.cluster(), ScenarioRunner.reader()),
            Journal.NONE,
            true,
            new ThreadedHost());
    server = EngineServer.open(world, scenario.cluster().names(), options);
    // Each look at the clock advances it a little, so requests complete on a machine of any speed.
    var ticks = new AtomicLong();
    world.live().start(() -> ticks.addAndGet(100_000), 0);
  }

  <T> T with(Function<WorldStage, T> action) {
    return world.live().enter(action).join();
  }

  String host(String node) {
    return "tcp://127.0.0.1:" + server.addresses().get(node).getPort();
  }

  @Override
  public void close() {
    server.close();
    world.live().close();
  }
}
