package dev.swarmsim.server.kube;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.machine.disk.DiskFaultState;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Makes sure that the writes of a stored session reach etcd's disks when the replay has diverged.
 *
 * <p>Another version of swarmsim may commit nothing on disks that were fast enough in the
 * recording, or elect another leader, so that other members lag. Therefore the delays of slow and
 * stalled disks are suspended from the first write under such a fault until after the last. All
 * connected members get these writes before the next fault.
 */
public final class ReplayDisks {
  /**
   * Internal endpoint that suspends and resumes the delays, so that the new journal records both.
   * No port serves it.
   */
  public static final String ENDPOINT = "disks";

  /** Limits the wait for a member that is connected but cannot store, or loses most packets. */
  private static final long MAX_COPY_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final WorldStage stage;
  private final HttpHandler endpoint;
  private boolean hasNewWrites;

  /**
   * Creates the control of a stage's disks.
   *
   * @param endpoint the {@link #handler}, wrapped so that the journal records its requests
   */
  public ReplayDisks(WorldStage stage, HttpHandler endpoint) {
    this.stage = stage;
    this.endpoint = endpoint;
  }

  /** Returns the handler of the {@link #ENDPOINT}. */
  public static HttpHandler handler(WorldStage stage) {
    return request -> {
      disks(stage).forEach(disk -> disk.suspendDelays(request.path().equals("/normal")));
      return CompletableFuture.completedFuture(HttpResponse.empty(204));
    };
  }

  private static KubeSoftware cluster(WorldStage stage) {
    return KubeCluster.of(stage.cluster()).software();
  }

  private static List<DiskFaultState> disks(WorldStage stage) {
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

  /** Resumes the suspended delays of the disks, after the members have applied the writes. */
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
