package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.engine.imported.ImportSummary;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.machine.Bootstrap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Starts the swarm of a swarm file, where {@link InitialSwarm} would form a new one. */
final class ImportedSwarm implements Bootstrap {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Ends the wait, because a fault may keep a node from connecting. */
  private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final CompletableFuture<Void> ready = new CompletableFuture<>();

  /** Boots the world. */
  ImportedSwarm(SimWorld world, SwarmFile file) {
    world
        .events()
        .observer()
        .logged(
            world.nowNanos(),
            WorldObserver.Topic.NODE,
            "",
            "starts from an imported swarm: " + ImportSummary.of(file));
    world.boot(file);
    poll(world, file, file.hasQuorum() ? MAX_WAIT_NANOS / POLL_NANOS : 0);
  }

  /** Completes when the leader has a session with every live node; immediately without quorum. */
  @Override
  public CompletableFuture<Void> formed() {
    return ready;
  }

  private void poll(SimWorld world, SwarmFile file, long polls) {
    if (polls == 0
        || world
            .leader()
            .flatMap(world::objects)
            .filter(store -> isReady(file, store))
            .isPresent()) {
      ready.complete(null);
    } else {
      world.queue().after(POLL_NANOS, () -> poll(world, file, polls - 1));
    }
  }

  /** An imported node has no root digest until its agent has registered. */
  private static boolean isReady(SwarmFile file, StoreView store) {
    return file.objects().getNodesList().stream()
        .filter(file::isUp)
        .flatMap(node -> store.get(ObjectKind.NODE, node.getId()).stream())
        .allMatch(node ->
            node.getStatus().getState() == NodeStatus.State.READY
                && !node.getDescription().getRootDigest().isEmpty());
  }
}
