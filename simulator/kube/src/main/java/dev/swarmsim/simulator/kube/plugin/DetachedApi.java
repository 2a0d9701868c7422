package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.apiserver.ApiServer;
import dev.swarmsim.kubernetes.apiserver.EtcdClient;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kubectl.ApiEndpoint;
import dev.swarmsim.simulator.kubectl.KubectlCli;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.InfrastructurePlan;
import dev.swarmsim.simulator.scenario.ClockModel;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * An API server with a copy of the committed objects and its own clock. A command against it, such
 * as that of an exercise's goal, schedules no event in the cluster and so cannot change the run.
 */
final class DetachedApi implements ApiEndpoint, EtcdClient, Timers {
  /** A reading command takes milliseconds. */
  private static final long TIMEOUT_NANOS = 30 * Times.SECOND;

  private final KubeSoftware cluster;
  private final Infrastructure outside;
  private final EventQueue queue;
  private final ApiServer server;
  private long revision;

  DetachedApi(KubeSoftware cluster) {
    this.cluster = cluster;
    Distribution none = NetworkModel.standard().delay();
    this.outside =
        new Infrastructure(
            new InfrastructurePlan(
                0,
                List.of(),
                none,
                NetworkModel.Wire.DIRECT,
                none,
                ClockModel.EXACT,
                Optional.empty()));
    this.queue = outside.queue();
    this.revision = cluster.events().committed().revision();
    queue.advanceTo(cluster.nowNanos());
    this.server = new ApiServer(this, this, new SplittableRandom(0), _ -> Optional.empty());
    var entries = new ArrayList<StoreChange>();
    for (ApiKind kind : ApiKind.values()) {
      cluster
          .objects()
          .byKey(kind)
          .forEach((key, object) ->
              entries.add(new StoreChange(kind.plural() + "/" + key, object.revision(), object)));
    }
    server.load(revision, entries);
  }

  /** Runs the arguments of {@code kubectl}; empty if the command does not end in time. */
  Optional<CommandClient.Result> run(String command) {
    // Any machine will do: its name appears only in error messages.
    List<String> servers = cluster.infrastructure().names().subList(0, 1);
    CompletableFuture<CommandClient.Result> result =
        new KubectlCli(
                outside, () -> servers, _ -> Optional.of(this), ScenarioFiles.NONE, (_, _) -> {})
            .run(servers.getFirst(), command);
    while (!result.isDone() && queue.nextNanos() < cluster.nowNanos() + TIMEOUT_NANOS) {
      queue.step();
    }
    return result.isDone() ? Optional.of(result.join()) : Optional.empty();
  }

  @Override
  public List<CustomType> customTypes() {
    return CustomType.served(server.cache().objects());
  }

  @Override
  public Optional<String> certificateError() {
    return Optional.empty();
  }

  @Override
  public void serve(Consumer<ApiServer> request) {
    request.accept(server);
  }

  @Override
  public Runnable onExit(Runnable action) {
    return () -> {};
  }

  @Override
  public OpenStream openStream(
      String node, String kind, String containerId, Tree options, StreamReader reader) {
    throw new UnsupportedOperationException("a goal reads only stored objects");
  }

  /** The server creates the default roles when they are first read. That changes only the copy. */
  @Override
  public void commit(
      List<StoreTransaction.Put> puts, long compactTo, boolean patient, Callback callback) {
    queue.after(
        0,
        () -> {
          puts.forEach(put -> server.changed(new StoreChange(put.key(), ++revision, put.value())));
          callback.ended(Ending.DONE, revision);
        });
  }

  @Override
  public void catchUp(Callback callback) {
    callback.ended(Ending.DONE, revision);
  }

  @Override
  public long dateNanos() {
    return VirtualClock.EPOCH.getEpochSecond() * Times.SECOND + queue.nowNanos();
  }

  @Override
  public long monotonicNanos() {
    return queue.nowNanos();
  }

  @Override
  public Runnable after(long delayNanos, Runnable task) {
    return queue.after(Math.max(0, delayNanos), task)::cancel;
  }
}
