package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.SwarmInit;
import java.util.concurrent.CompletableFuture;

/** Creates a swarm, and reads and updates its settings (moby, daemon/cluster/swarm.go). */
public final class SwarmBackend {
  private static final String CLUSTER_NAME = "default";
  private static final long POLL_NANOS = 50_000_000;

  private final Engine engine;
  private final ControlClient control;
  private final VirtualClock clock;

  SwarmBackend(Engine engine, ControlClient control, VirtualClock clock) {
    this.engine = engine;
    this.control = control;
    this.clock = clock;
  }

  /** Creates a swarm and returns the id of this node. */
  public CompletableFuture<String> init(
      SwarmInit request, ListenAddress listen, String dataPathAddress) {
    requireDefaultName(request.settings());
    if (engine.info().state().equals("inactive")) {
      listen.requireLocal();
    }
    return engine.swarmInit(request, dataPathAddress);
  }

  /** Completes when the managers list a node as ready. */
  public CompletableFuture<Void> awaitReady(String nodeId) {
    return new NodeBackend(control)
        .find(nodeId)
        .thenCompose(node ->
            node.getStatus().getState() == NodeStatus.State.READY
                ? CompletableFuture.completedFuture(null)
                : clock.sleep(POLL_NANOS).thenCompose(_ -> awaitReady(nodeId)));
  }

  public CompletableFuture<Cluster> inspect() {
    return control.send(r -> r.getGetClusterBuilder()).thenApply(ControlReply::getCluster);
  }

  /** Replaces the settings. A spec without a name gets the only valid one, {@code default}. */
  public CompletableFuture<Void> update(ControlRequest.UpdateCluster update) {
    requireDefaultName(update.getSpec());
    var named = update.toBuilder();
    named.getSpecBuilder().getAnnotationsBuilder().setName(CLUSTER_NAME);
    return control.write(r -> r.setUpdateCluster(named));
  }

  /** Returns the unlock key; empty if autolock is off. */
  public CompletableFuture<String> unlockKey() {
    return control
        .send(r -> r.getGetUnlockKeyBuilder())
        .thenApply(reply -> reply.getUnlockKey().getKey());
  }

  private static void requireDefaultName(ClusterSpec spec) {
    String name = spec.getAnnotations().getName();
    if (!name.isEmpty() && !name.equals(CLUSTER_NAME)) {
      throw DaemonErrors.invalid("swarm spec must be named \"default\"");
    }
  }
}
