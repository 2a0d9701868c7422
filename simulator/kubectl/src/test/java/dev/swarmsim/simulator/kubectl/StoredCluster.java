package dev.swarmsim.simulator.kubectl;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiClient;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.apiserver.ApiServer;
import dev.swarmsim.kubernetes.apiserver.EtcdClient;
import dev.swarmsim.kubernetes.apiserver.WatchCache;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.ControllerLoop;
import dev.swarmsim.kubernetes.controller.ControllerTable;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.InfrastructurePlan;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * An API server and the controllers, on the keys that a whole cluster's etcd once had. There is no
 * Raft, no scheduler and no kubelet, so new pods stay pending.
 */
final class StoredCluster implements ApiEndpoint, EtcdClient, Timers, ApiClient {
  private static final long STORE_TIMEOUT_NANOS = 7 * Times.SECOND;

  private final EventQueue queue;
  private final ApiServer server;
  private final KubectlCli kubectl;
  private final boolean quorum;
  private RevisionStore store = new RevisionStore();

  /**
   * Starts it at the time of its keys.
   *
   * @param keys a file whose first line has the time and whether etcd has a quorum, and each other
   *     line a key, oldest first
   * @param directory where kubectl finds its files
   */
  StoredCluster(Path keys, Path directory) throws IOException, ScenarioException {
    List<Tree> lines =
        Files.readAllLines(keys).stream()
            .map(line -> (Tree) Tree.fromJson(Json.parse(line)))
            .toList();
    var reader = ScenarioReader.ofSyntax(OrchestratorProfile.SWARM);
    String scenario = "{scenario: 1, name: stored, cluster: {managers: 1}}";
    var machines = new Infrastructure(InfrastructurePlan.of(reader.read("stored", scenario)));
    queue = machines.queue();
    quorum = lines.getFirst().flag("quorum");
    pass(lines.getFirst().number("nanos"));
    lines.subList(1, lines.size()).forEach(this::restore);

    var random = new SplittableRandom(1);
    server = new ApiServer(this, this, random, _ -> Optional.empty());
    server.load(store.revision(), store.entries());
    // That controller would find every node dead, since no kubelet renews its lease.
    List<Controller> controllers =
        ControllerTable.create(false).stream()
            .filter(controller -> !controller.name().equals("node-controller"))
            .toList();
    var _ = new ControllerLoop(this, this, random, ControllerTable.KINDS, controllers);
    kubectl =
        new KubectlCli(
            machines,
            () -> List.of("cp1", "cp2", "cp3"),
            _ -> Optional.of(this),
            new ScenarioFiles(new TreeMap<>(), Optional.of(directory)),
            (_, _) -> {});
  }

  private void restore(Tree entry) {
    store = store.bumped(entry.number("revision") - 1 - store.revision());
    var put = new StoreTransaction.Put(entry.text("key"), 0, entry.tree("value"));
    assertTrue(store.apply(new StoreTransaction("", List.of(put), 0)), entry.text("key"));
  }

  /** Runs the words after {@code kubectl}, and then lets the controllers react. */
  CommandClient.Result run(String line) {
    CompletableFuture<CommandClient.Result> result = kubectl.run("cp1", line);
    runUntil(result::isDone, queue.nowNanos() + 10 * Times.MINUTE);
    assertTrue(result.isDone(), "no result after ten virtual minutes");
    pass(Times.SECOND / 10);
    return result.join();
  }

  private void pass(long nanos) {
    var passed = new CompletableFuture<Void>();
    queue.after(nanos, () -> passed.complete(null));
    runUntil(passed::isDone, Long.MAX_VALUE);
  }

  private void runUntil(BooleanSupplier done, long limitNanos) {
    while (!done.getAsBoolean() && queue.nextNanos() < limitNanos) {
      queue.step();
    }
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
    after(0, () -> request.accept(server));
  }

  @Override
  public Runnable onExit(Runnable action) {
    return () -> {};
  }

  @Override
  public OpenStream openStream(
      String node, String kind, String containerId, Tree options, StreamReader reader) {
    throw new AssertionError("this line needs a kubelet; add it to KubectlRecording.NEEDS_KUBELET");
  }

  @Override
  public void commit(
      List<StoreTransaction.Put> puts, long compactTo, boolean patient, Callback callback) {
    askStore(
        callback,
        () -> {
          long before = store.revision();
          boolean applied = store.apply(new StoreTransaction("", puts, 0));
          store.since(before).orElseThrow().forEach(server::changed);
          callback.ended(applied ? Ending.DONE : Ending.CONFLICT, store.revision());
        });
  }

  @Override
  public void catchUp(Callback callback) {
    askStore(callback, () -> callback.ended(Ending.DONE, store.revision()));
  }

  private void askStore(Callback callback, Runnable request) {
    if (quorum) {
      after(Times.MILLISECOND, request);
    } else {
      after(STORE_TIMEOUT_NANOS, () -> callback.ended(Ending.TIMED_OUT, 0));
    }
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

  @Override
  public void send(ApiRequest request, Consumer<ApiResult> result) {
    after(0, () -> server.handle(request, result));
  }

  @Override
  public void watch(ObjectFilter filter, Watcher watcher) {
    var subscriber =
        new WatchCache.Subscriber() {
          @Override
          public void event(WatchEvent event) {
            watcher.changed(event);
          }

          @Override
          public void expired() {
            watcher.broken();
          }
        };
    after(
        0,
        () -> {
          WatchCache cache = server.cache();
          watcher.listed(cache.objects().matching(filter).toList());
          var _ = cache.watch(filter, cache.revision(), subscriber);
        });
  }

  /** Starts the watch of a rare kind early, which only costs time. */
  @Override
  public void whenUsed(ApiKind kind, Runnable task) {
    after(0, task);
  }
}
