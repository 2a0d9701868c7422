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
  static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final Transactor transactor;
  private final RandomGenerator random;
  private long nextPollNanos = Long.MAX_VALUE;

  RootRotation(Transactor transactor, RandomGenerator random) {
    this.transactor = transactor;
    this.random = random;
  }

  @Override
  public void start(long nowNanos) {
    schedulePoll(nowNanos);
  }

  @Override
  public void committed(long nowNanos, List<StoreEvent<?>> events) {
    for (StoreEvent<?> event : events) {
      if (event.kind() == ObjectKind.CLUSTER) {
        schedulePoll(nowNanos);
      }
    }
  }

  /** Starts polling if a rotation is in progress, and stops otherwise. */
  private void schedulePoll(long nowNanos) {
    if (rotation(transactor.view()).isEmpty()) {
      nextPollNanos = Long.MAX_VALUE;
    } else if (nextPollNanos == Long.MAX_VALUE) {
      nextPollNanos = nowNanos + POLL_NANOS;
    }
  }

  private void finishIfDone() {
    if (isDone(transactor.view())) {
      transactor.submit(
          "certificates: complete root rotation",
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
    String desired = rotation(view);
    return !desired.isEmpty()
        && view.all(ObjectKind.NODE).stream()
            .allMatch(node -> node.getDescription().getRootDigest().equals(desired));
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
    if (nowNanos >= nextPollNanos) {
      nextPollNanos = nowNanos + POLL_NANOS;
      finishIfDone();
    }
  }

  @Override
  public long deadlineNanos() {
    return nextPollNanos;
  }
}
