package dev.swarmsim.server.api;

import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineLostException;
import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Calls the Engine of a node on the world's thread. */
record NodePort(LiveWorld world, String node) {
  private static final long POLL_NANOS = 200_000_000;

  /** Runs an operation that takes virtual time. */
  <T> CompletableFuture<T> await(Function<Engine, CompletableFuture<T>> operation) {
    return world.enterAsync(stage -> whenAwake(stage).thenCompose(operation));
  }

  /** Runs an operation that returns immediately. */
  <T> CompletableFuture<T> ask(Function<Engine, T> operation) {
    return world.enterAsync(stage -> whenAwake(stage).thenApply(operation));
  }

  /** Waits while the Engine is paused: it accepts requests but responds only after it resumes. */
  private CompletableFuture<Engine> whenAwake(WorldStage stage) {
    if (stage.engine(node).isPresent() || !stage.runs(node)) {
      return CompletableFuture.completedFuture(engine(stage));
    }
    return stage.sleep(POLL_NANOS).thenCompose(_ -> whenAwake(stage));
  }

  /**
   * Returns the node's Engine. Must be called on the world's thread.
   *
   * @throws EngineLostException if it is not running
   */
  Engine engine(WorldStage stage) {
    return stage.engine(node).orElseThrow(() -> new EngineLostException(node));
  }

  /** Calls the node's daemon on the world's thread, as soon as it is not paused. */
  <T> CompletableFuture<T> awaitDaemon(Function<Dockerd, CompletableFuture<T>> operation) {
    return world.enterAsync(
        stage -> whenAwake(stage).thenCompose(_ -> operation.apply(daemon(stage))));
  }

  /** Returns the node's daemon, under the same conditions as {@link #engine}. */
  Dockerd daemon(WorldStage stage) {
    return new Dockerd(engine(stage), new StageClock(stage));
  }

  private record StageClock(WorldStage stage) implements VirtualClock {
    @Override
    public long nowNanos() {
      return stage.nowNanos();
    }

    @Override
    public CompletableFuture<Void> sleep(long delayNanos) {
      return stage.sleep(delayNanos);
    }
  }
}
