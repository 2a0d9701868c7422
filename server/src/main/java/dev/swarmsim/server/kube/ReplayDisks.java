package dev.swarmsim.server.kube;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.disk.DiskFaultState;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Brings the writes of a stored session to the disks of etcd, in a world that has diverged.
 *
 * <p>Another version may commit nothing on disks that were fast enough in the recording, or have
 * another leader and so other members that lag. Therefore slow and stalled disks work normally from
 * a write under such a fault to the last one, and all connected members get it before the next
 * fault.
 */
public final class ReplayDisks {
  /** The endpoint that switches the disks, so that the new journal has it. No port serves it. */
  public static final String ENDPOINT = "disks";

  /** Limits the wait for a member that is connected but cannot store, or loses most packets. */
  private static final long MAX_COPY_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final SimStage stage;
  private final HttpHandler endpoint;
  private boolean hasNewWrites;

  /**
   * @param endpoint the {@link #handler}, behind the journal
   */
  public ReplayDisks(SimStage stage, HttpHandler endpoint) {
    this.stage = stage;
    this.endpoint = endpoint;
  }

  /** Returns the handler of the {@link #ENDPOINT}. */
  public static HttpHandler handler(SimStage stage) {
    return request -> {
      disks(stage).forEach(disk -> disk.suspendDelays(request.path().equals("/normal")));
      return CompletableFuture.completedFuture(HttpResponse.empty(204));
    };
  }

  private static KubeSoftware cluster(SimStage stage) {
    return KubeCluster.of(stage.cluster()).software();
  }

  private static List<DiskFaultState> disks(SimStage stage) {
    KubeSoftware cluster = cluster(stage);
    return cluster.etcdMachines().stream()
        .map(name -> cluster.infrastructure().machine(name).disk().faults())
        .toList();
  }

  /** Called before each try of a write. Returns whether the delays of disks are now suspended. */
  public boolean prepareWrite() {
    hasNewWrites = true;
    if (disks(stage).stream().anyMatch(disk -> disk.hasDelays() && !disk.areDelaysSuspended())) {
      send("/normal");
    }
    return areSuspended();
  }

  /** Returns whether a fault slows or stalls a disk, even if that is suspended. */
  public boolean haveFaults() {
    return disks(stage).stream().anyMatch(DiskFaultState::hasDelays);
  }

  private boolean areSuspended() {
    return disks(stage).stream().anyMatch(DiskFaultState::areDelaysSuspended);
  }

  /** Lets the faults of disks act again, once these have the writes. */
  public void resumeDelays() {
    if (areSuspended()) {
      awaitCopies();
      send("/faulty");
    }
  }

  /** Advances time until each member that its leader reaches has applied the writes so far. */
  public void awaitCopies() {
    if (!hasNewWrites) {
      return;
    }
    hasNewWrites = false;
    BooleanSupplier copied = cluster(stage).etcd().caughtUp();
    long deadline = stage.nowNanos() + MAX_COPY_NANOS;
    while (!copied.getAsBoolean() && stage.nextNanos() <= deadline) {
      stage.runTo(stage.nextNanos());
    }
  }

  private void send(String path) {
    endpoint.handle(new HttpRequest("POST", path, Map.of(), Map.of(), "")).join();
  }
}
