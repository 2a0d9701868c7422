package dev.swarmsim.server;

import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.session.StoredJournal;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.concurrent.CompletableFuture;

/** Opens, starts and ends the world of a served cluster, for serve, the testkit and the sweep. */
public final class ServedWorld {
  private ServedWorld() {}

  /**
   * Creates a world with all endpoints and a thread of its own, not yet started.
   *
   * @param journal receives all input; a stored one also observes the world
   * @param drawn whether it records what a page draws
   */
  public static SessionWorld open(
      SessionHeader header,
      ScenarioSpec scenario,
      RunOptions options,
      ScenarioReader reader,
      Journal journal,
      boolean drawn) {
    return SessionWorld.open(
        header,
        scenario,
        journal instanceof StoredJournal stored ? options.watchedBy(stored) : options,
        EngineServer.handlers(scenario.cluster(), reader),
        journal,
        drawn,
        new ThreadedHost());
  }

  /**
   * Starts the world's thread.
   *
   * @param sinceNanos value of {@link System#nanoTime} when its start time was chosen
   */
  public static void start(SessionWorld world, boolean lockstep, long sinceNanos) {
    if (lockstep) {
      world.live().runInLockstep();
    }
    world.live().start(System::nanoTime, sinceNanos);
  }

  /** Records a clean shutdown and closes the world. The result fails if it had already stopped. */
  public static CompletableFuture<Boolean> end(SessionWorld world) {
    LiveWorld live = world.live();
    return live.enter(stage -> {
      world.journal().end(stage);
      // In the same turn: later requests would be missing from the recording.
      live.close();
      return true;
    });
  }
}
