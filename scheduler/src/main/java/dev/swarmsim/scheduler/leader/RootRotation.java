package dev.swarmsim.scheduler.leader;

import dev.swarmsim.scheduler.JoinToken;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.JoinTokens;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Completes a root certificate rotation. Once every node has a certificate from the new root, it
 * replaces the old root and regenerates the join tokens. It polls every {@link #POLL_NANOS}. A node
 * that is down blocks the rotation until it returns or is removed (SwarmKit, {@code
 * ca/reconciler.go}). The dispatcher distributes the new root to the nodes.
 */
final class RootRotation implements ControlLoop {
  /** Interval between checks of the nodes. */
  static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final Transactor transactor;
  private final RandomGenerator random;
  private long nextLookNanos = Long.MAX_VALUE;

  RootRotation(Transactor transactor, RandomGenerator random) {
    this.transactor = transactor;
    this.random = random;
  }

  @Override
  public void start(long nowNanos) {
    lookLater(nowNanos);
  }

  @Override
  public void committed(long nowNanos, List<StoreEvent<?>> events) {
    if (events.stream().anyMatch(event -> event.about(ObjectKind.CLUSTER).isPresent())) {
      lookLater(nowNanos);
    }
  }

  /** Starts polling if a rotation is in progress, and stops otherwise. */
  private void lookLater(long nowNanos) {
    if (rotation(transactor.view()).isEmpty()) {
      nextLookNanos = Long.MAX_VALUE;
    } else if (nextLookNanos == Long.MAX_VALUE) {
      nextLookNanos = nowNanos + LOOK_NANOS;
    }
  }

  private void finishIfDone() {
    if (isDone(transactor.view())) {
      transactor.submit(
          "certificates: the new root takes its place",
          tx -> {
            if (isDone(tx)) {
              tx.update(ObjectKind.CLUSTER, finished(tx.cluster().orElseThrow()));
            }
          });
    }
  }

  private static String rotation(StoreView view) {
    return view.cluster().map(Cluster::getRootRotation).orElse("");
  }

  private static boolean isDone(StoreView view) {
    String wanted = rotation(view);
    return !wanted.isEmpty()
        && view.all(ObjectKind.NODE).stream()
            .allMatch(node -> node.getDescription().getRootDigest().equals(wanted));
  }

  private Cluster finished(Cluster cluster) {
    String digest = cluster.getRootRotation();
    return cluster.toBuilder()
        .clearRootRotation()
        .setJoinTokens(
            JoinTokens.newBuilder()
                .setWorker(JoinToken.draw(digest, random).toString())
                .setManager(JoinToken.draw(digest, random).toString()))
        .build();
  }

  @Override
  public void wake(long nowNanos) {
    if (nowNanos >= nextLookNanos) {
      nextLookNanos = nowNanos + LOOK_NANOS;
      finishIfDone();
    }
  }

  @Override
  public long deadlineNanos() {
    return nextLookNanos;
  }
}
