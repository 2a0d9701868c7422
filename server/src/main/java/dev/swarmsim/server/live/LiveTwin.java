package dev.swarmsim.server.live;

import dev.swarmsim.simulator.report.compare.KubernetesComparison;
import dev.swarmsim.simulator.report.compare.SwarmInput;
import dev.swarmsim.simulator.report.compare.Twin;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The {@link Twin} of a served swarm. It starts when it is first asked for, and runs only when
 * asked, in slices on the world's thread, so that the swarm's clients do not wait for it.
 */
public final class LiveTwin {

  private static final long SLICE_NANOS = TimeUnit.SECONDS.toNanos(20);

  /** The lag at which a page has something new to draw. */
  private static final long FRAME_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final LiveWorld world;
  private final SwarmInput input;
  private Twin twin;

  LiveTwin(LiveWorld world, SwarmInput input) {
    this.world = world;
    this.input = input;
  }

  /**
   * Returns the twin, one slice nearer to the swarm's time. Call it on the world's thread.
   *
   * @throws IllegalArgumentException if this swarm cannot have one
   */
  public Twin advanced() {
    if (twin == null) {
      twin = new Twin(input);
    }
    twin.runTo(Math.min(world.nowNanos(), twin.nowNanos() + SLICE_NANOS));
    return twin;
  }

  /** Returns whether {@link #advanced} has work to do. Call it on the world's thread. */
  public boolean isBehind() {
    return twin == null || twin.hasInput() || world.nowNanos() - twin.nowNanos() >= FRAME_NANOS;
  }

  /** Returns the comparison, once the twin has reached the swarm's present time. */
  public CompletableFuture<KubernetesComparison> comparison() {
    return world.enter(WorldStage::nowNanos).thenCompose(this::comparisonAt);
  }

  private CompletableFuture<KubernetesComparison> comparisonAt(long nanos) {
    return world
        .enter(_ ->
            Optional.of(advanced()).filter(one -> one.nowNanos() >= nanos).map(Twin::comparison))

        // Leaves the world's turn, so that its clients are served between two slices.
        .thenApplyAsync(done -> done, world.host()::runInBackground)
        .thenCompose(done ->
            done.map(CompletableFuture::completedFuture).orElseGet(() -> comparisonAt(nanos)));
  }
}
